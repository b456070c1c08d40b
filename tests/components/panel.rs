//! Tests the side panels, such as those for partitions, new clusters, branches and Raft's rules.

use app_state::{
    Action, AppState, BranchAction, ClockAction, ClusterAction, Notice, TravelAction, UiAction,
};
use cluster::{Command, Rejection, Settings};
use expect_test::expect;
use raft::{BreakableRule, Config, MAX_SERVERS};
use raft_workshop::panels::keys::KEYS;
use raft_workshop::panels::panel;
use raft_workshop::ui::names::side_name;
use script::Sentence;
use test_support::{s, servers};
use text::{Texts, key};

use super::render::{self, Rendered, en, name, plain_text};
use super::states::{apply, fresh, violated, with_leader};

fn render(state: &AppState) -> Rendered {
    render::fragment(state, panel(state))
}

fn open(panel: app_state::Panel) -> AppState {
    apply(fresh(5), [UiAction::TogglePanel(panel)])
}

#[test]
fn nothing_is_open_at_first() {
    assert_eq!(render(&fresh(5)).html(), "");
}

#[test]
fn every_panel_has_a_title_and_can_be_closed() {
    let panels = [
        (app_state::Panel::Split, en!("split-title")),
        (app_state::Panel::NewCluster, en!("new-title")),
        (app_state::Panel::Keys, en!("button-help")),
        (app_state::Panel::Legend, en!("button-help")),
        (app_state::Panel::Requests, en!("requests-title")),
        (app_state::Panel::Branches, en!("branches-title")),
    ];
    for (panel, title) in panels {
        let rendered = render(&open(panel));
        let section = rendered.one("section.panel");
        let labelled_by = section.attr("aria-labelledby").expect("the panel has a name");
        assert_eq!(rendered.plain_text(&format!("h2#{labelled_by}")), title);
        assert_eq!(rendered.reason(en!("button-close")), None);
    }
}

#[test]
fn a_partition_is_set_up_by_preset_or_server_by_server() {
    let state = open(app_state::Panel::Split);
    let names = |state: &AppState| -> Vec<String> {
        render(state).all("button").into_iter().map(name).collect()
    };
    assert_eq!(
        names(&state),
        [
            en!("button-close"),
            en!("split-leader-alone"),
            en!("split-leader-minority"),
            en!("split-halves"),
            "S1: A",
            "S2: A",
            "S3: A",
            "S4: A",
            "S5: A",
            en!("split-apply"),
            en!("split-cut-both"),
            en!("split-cut-one"),
            en!("split-cut"),
        ]
    );
    let one_side = explain::rejection(&Texts::english(), &Rejection::OneSideOnly);
    assert_eq!(render(&state).reason(en!("split-apply")), Some(one_side.as_str()));
    let state = apply(
        state,
        [UiAction::NextSide(s(2)), UiAction::NextSide(s(4)), UiAction::NextSide(s(4))],
    );
    assert_eq!(names(&state)[4..9], ["S1: A", "S2: B", "S3: A", "S4: C", "S5: A"]);
    assert_eq!(render(&state).reason(en!("split-apply")), None);
}

#[test]
fn the_preview_of_every_partition_says_what_the_stage_says_after_the_split() {
    let (state, _) = with_leader(4);
    let state = apply(state, [ClusterAction::CrashLeader]);
    let state = apply(state, [UiAction::Open(app_state::Panel::Split)]);
    for chosen in 1..15_usize {
        let moved = (1..=4).filter(|number| (chosen >> (number - 1)) & 1 == 1);
        let state = apply(state.clone(), moved.map(|number| UiAction::NextSide(s(number))));
        let preview = render::page(&state);
        assert!(preview.has(".clock-sign.preview") && !preview.has(".group"));
        assert_eq!(preview.all(".card.side-b").len(), chosen.count_ones() as usize);
        let split = render::page(&apply(state, [ClusterAction::SplitAsPrepared]));
        assert_eq!(preview.all_texts(".split-outcome b"), split.all_texts(".group > b"));
        assert!(!split.has(".link-editor, .preview"));
    }
}

/// The grid of links is expanded whenever a link is cut. It also marks the links that cross a
/// partition.
#[test]
fn each_link_can_be_cut_and_shows_its_state() {
    let state = apply(
        open(app_state::Panel::Split),
        [Command::Cut(s(1), s(3)), Command::Split(vec![servers(&[5])])].map(ClusterAction::Execute),
    );
    let rendered = render(&state);
    assert_eq!(rendered.all("[role=grid] button").len(), 20);
    assert_eq!(rendered.button("S1 → S3").attr("aria-pressed"), Some("true"));
    assert_eq!(rendered.button("S3 → S1").attr("aria-pressed"), Some("false"));
    let partition = en!("split-cut-partitioned", from = s(5), to = s(1));
    assert_eq!(rendered.button("S5 → S1").attr("aria-description"), Some(partition));
    assert_eq!(
        rendered.all("[role=grid] [tabindex='0']").len(),
        1,
        "the grid is a single tab stop"
    );
}

#[test]
fn sides_are_letters() {
    assert_eq!((0..MAX_SERVERS).map(side_name).collect::<String>(), "ABCDEFGHI");
}

#[test]
fn the_new_cluster_form_starts_with_the_current_settings() {
    let settings = Settings {
        servers: 7,
        raft: Config {
            election_timeout_min_us: 200_000,
            election_timeout_max_us: 400_000,
            heartbeat_us: 60_000,
            ..Config::default()
        },
        latency_min_us: 3_000,
        latency_max_us: 30_000,
        loss_percent: 5,
        ..Settings::default()
    };
    let state = AppState::new(settings).expect("the settings are valid");
    let rendered = render(&apply(state, [UiAction::TogglePanel(app_state::Panel::NewCluster)]));
    let fields: Vec<(String, &str)> = rendered
        .all("label.field")
        .into_iter()
        .zip(rendered.all("label.field > input"))
        .map(|(label, input)| (plain_text(label), input.attr("value").unwrap_or_default()))
        .collect();
    let names: Vec<&str> = fields.iter().map(|(name, _)| name.as_str()).collect();
    assert_eq!(
        names,
        [
            en!("new-servers"),
            en!("new-seed"),
            en!("new-timeout-min"),
            en!("new-timeout-max"),
            en!("new-heartbeat"),
            en!("new-latency-min"),
            en!("new-latency-max"),
            en!("new-loss"),
        ]
    );
    let values: Vec<&str> = fields.iter().map(|(_, value)| *value).collect();
    assert_eq!((values[0], &values[2..]), ("7", &["200", "400", "60", "3", "30", "5"][..]));
    assert!(values[1].parse::<u64>().is_ok_and(|seed| seed < 1_000_000), "a fresh seed");
    let servers = rendered.all("input")[0];
    assert_eq!(servers.attr("type"), Some("text"), "a number field would drop a typed comma");
    assert!(!rendered.has("[role=alert]"), "nothing is wrong yet");
    assert_eq!(name(rendered.one("button[type=submit]")), en!("new-start"));
}

#[test]
fn all_keys_are_listed_with_what_they_do() {
    let rendered = render(&open(app_state::Panel::Keys));
    let rows = rendered.all("tr");
    let all = KEYS.map(|(_, keys)| keys).concat();
    assert_eq!(rows.len(), all.len());
    let texts = Texts::english();
    for (row, &(keys, key)) in rows.into_iter().zip(&all) {
        assert_eq!(
            plain_text(row),
            format!("{} {}", collapse(keys), texts.get(key)).replace("  ", " "),
            "{key:?}"
        );
    }
    assert_eq!(rendered.all("th[scope=row]").len(), all.len());
}

fn collapse(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn branches_form_a_tree_with_the_current_one_marked() {
    let (state, _) = with_leader(5);
    let position = state.position();
    let old = state.history().branch().id();
    let state = apply(
        state,
        [
            Action::Cluster(ClusterAction::CrashLeader),
            Action::Travel(TravelAction::Seek(position)),
            Action::Cluster(ClusterAction::Request(None)),
        ],
    );
    let state = apply(state, [BranchAction::Rename(old, "<b>crash".to_owned())]);
    let rendered = render(&apply(state, [UiAction::TogglePanel(app_state::Panel::Branches)]));
    let names: Vec<String> = rendered.all(".branch-name").into_iter().map(name).collect();
    assert_eq!(names, ["<b>crash", en!("branch-name", number = 2_u64)]);
    assert_eq!(rendered.attr("li li [aria-pressed=true]", "aria-pressed"), Some("true"));
    let description = rendered.plain_text("li li p");
    let first = en!("event-takes", server = s(4), values = "a", index = 1_u64);
    let time = "0.240 s";
    let expected = en!(
        "branches-branch",
        from = "<b>crash",
        at = time,
        first = first,
        events = 18_u64,
        until = time
    );
    assert_eq!(description, expected);
    assert_eq!(rendered.reason(en!("branches-delete", name = "<b>crash")), None);
    assert!(rendered.reason(en!("branches-delete", name = names[1].as_str())).is_some());
    assert_eq!(rendered.reason(en!("button-undo")), None);
    assert!(rendered.reason(en!("button-redo")).is_some());
}

#[test]
fn a_new_cluster_can_start_from_here_unless_a_property_is_violated() {
    let name = en!("new-from-here");
    assert_eq!(render(&open(app_state::Panel::NewCluster)).reason(name), None);
    let state = apply(violated(), [UiAction::TogglePanel(app_state::Panel::NewCluster)]);
    let rendered = render(&state);
    let reason = rendered.reason(name).expect("the button is disabled");
    let violated = state.cluster().violation().expect("a property is violated").property();
    assert_eq!(reason, explain::rejection(&Texts::english(), &Rejection::Stopped(violated)));
}

#[test]
fn each_branch_describes_its_first_event() {
    let mut state = apply(fresh(3), [ClockAction::ToggleHold]);
    state = apply(state, [ClusterAction::Execute(Command::Timeout(s(1)))]);
    state = apply(state, [ClockAction::Step, ClockAction::Step]);
    let answer = state.cluster().network().envelopes().last().expect("S3 voted").clone();
    state = apply(state, [ClockAction::Step]);
    state = apply(state, [TravelAction::Back]);
    state = apply(state, [ClusterAction::Execute(Command::Drop(answer.id))]);
    let rendered = render(&apply(state, [UiAction::TogglePanel(app_state::Panel::Branches)]));
    let descriptions = rendered.all_texts(".branch p");
    expect![[r#"
        [
            "4 events, up to 0.239 s",
            "Branched from Run 1 at 0.239 s. S3’s vote to S1 is dropped: neither server is notified. 4 events, up to 0.239 s",
        ]
    "#]]
    .assert_debug_eq(&descriptions);
    assert!(descriptions.iter().all(|it| !it.contains('#')), "{descriptions:?}");
}

#[test]
fn the_rules_panel_opens_with_the_switches_tab_selected() {
    let rendered = render(&open(app_state::Panel::Rules));
    assert_eq!(rendered.all_texts("[role=tab]"), [en!("rules-title"), en!("search-title")]);
    assert_eq!(rendered.all_texts("[role=tab][aria-selected=true]"), [en!("rules-title")]);
    let switches = rendered.all("[role=tabpanel]:not([hidden]) [role=switch]");
    assert_eq!(switches.len(), BreakableRule::ALL.len());
    assert!(rendered.has("[role=tabpanel][hidden] .search"));
}

#[test]
fn the_banner_names_a_disabled_rule_and_its_consequence() {
    let texts = Texts::english();
    for rule in BreakableRule::ALL {
        let state = apply(fresh(3), [ClusterAction::ToggleRule(rule)]);
        let banner = render::page(&state).plain_text(".banner [role=status] p");
        assert!(banner.contains(&explain::rule_name(&texts, rule)), "{banner}");
        assert!(banner.ends_with(&explain::rule_sentences(&texts, rule).1), "{banner}");
    }
}

#[test]
fn notices_show_code_in_quotes_but_keep_a_code_fence() {
    let keys = [key!("error-seed-too-late"), key!("lesson-error-fence-without-end")];
    let notices = keys.map(|key| {
        let warning = Sentence::Text(key, Vec::new());
        let state =
            fresh(3).after(UiAction::Notify(Notice::Replay { warning, skipped_branches: 0 }));
        render::page(&state).plain_text("#notice") + "\n"
    });
    expect![[r#"
        Warning: “seed” must come before the first event; start a new “cluster” to change it.
        Warning: this code block has no closing ``` line.
    "#]]
    .assert_eq(&notices.concat());
}

#[test]
fn without_a_majority_the_members_panel_says_why_nothing_can_be_added() {
    let state = super::states::held(3, [Command::Crash(s(1)), Command::Crash(s(2))]);
    let state = state.after(UiAction::Open(app_state::Panel::Members));
    let rendered = render::fragment(&state, panel(&state));
    let reason = en!("rejection-no-leader-for-change");
    let add = Texts::english().with(key!("members-add"), &[("server", s(4).into())]);
    assert_eq!(rendered.reason(&add), Some(reason));
    assert_eq!(rendered.all_texts(".panel-reason"), [reason, en!("learners-help")]);
}
