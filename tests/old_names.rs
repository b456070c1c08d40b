//! Uses every former name in the libraries' `compat.rs` files, under its former path.

#![cfg(not(target_arch = "wasm32"))]
#![expect(deprecated, reason = "these names are the subject of the test")]

use std::any::type_name;
use std::fs;
use std::path::Path;

fn same_type<Old, New>() {
    assert_eq!(type_name::<Old>(), type_name::<New>());
}

/// Compiles only if two functions have the same signature.
macro_rules! same {
    ($old:expr, $new:expr) => {
        let _ = [$old, $new];
    };
}

#[test]
fn old_types_are_the_new_types() {
    same_type::<raft::Unsound, raft::InvariantViolation>();
    same_type::<raft::EntriesUnderWay, raft::Inflight>();
    same_type::<raft::Incoming, raft::PartialSnapshot>();
    same_type::<raft::Written, raft::DurablePoint>();
    same_type::<cluster::history::Act, cluster::history::TimedCommand>();
    same_type::<cluster::DiskNews, cluster::DiskEvent>();
    same_type::<cluster::ReadNews, cluster::ReadEvent>();
    same_type::<cluster::Head, cluster::ProcessState>();
    same_type::<cluster::Held, cluster::LogPrefix>();
    same_type::<cluster::SafetyAccount, cluster::SafetySummary>();
    same_type::<cluster::Unwritten, cluster::PendingWrite>();
    same_type::<script::NoteAct, script::MessageOp>();
    same_type::<script::NoteFilter, script::MessageFilter>();
    same_type::<script::ActKind, script::ActionKind>();
    same_type::<script::ActLimits, script::ActionLimits>();
    same_type::<script::ActCounts, script::ActionCounts>();
    same_type::<script::Played, script::AppliedChange>();
    same_type::<search::Happening, search::ScheduleEvent>();
    same_type::<search::Grain, search::Granularity>();
    same_type::<lesson::Mistake, lesson::LessonErrorKind>();
    same_type::<lesson::TextMistake, lesson::MarkdownError>();
    same_type::<lesson::SheetPart, lesson::CardPart>();
    same_type::<lesson::AnswerPlace, lesson::AnswerLocation>();
    same_type::<lesson::ReadLessons, lesson::CompletedLessons>();
    same_type::<lesson::LeftOut, lesson::DroppedSlugs>();
    same_type::<lesson::seat::Call, lesson::seat::SeatInput>();
    same_type::<lesson::seat::Service, lesson::seat::ClientHandling>();
    same_type::<share::lines::ActLines, share::lines::CommandLines>();
    same_type::<share::store::StoredReading, share::store::StoredLesson>();
    same_type::<share::store::StoredTurn, share::store::StoredCheckpoint>();
    same_type::<room::RoomAct, room::RoomAction>();
    same_type::<room::HostTrouble, room::HostError>();
    same_type::<room::RoomTable, room::RoomGroup>();
    same_type::<room::ShownTable, room::GroupView>();
    same_type::<room::Wish, room::SeatRequest>();
    same_type::<room::ToKeep, room::StoreOp>();
    same_type::<room::HostFacts, room::HostConfig>();
    same_type::<room::SeatedTogether, room::SharedSeatRule>();
    same_type::<observed::TraceBreach, observed::TraceViolation>();
    same_type::<observed::TraceMistake, observed::TraceError>();
    same_type::<observed::Place, observed::ObservedEntryId>();
    same_type::<observed::TraceDescription, observed::PatternSet>();
    same_type::<observed::TracePiece, observed::TraceChunk>();
    same_type::<exam::NoExamScore, exam::ParseScoreError>();
    same_type::<exam::Why, exam::Justification>();
    same_type::<exam::Forbidden, exam::ImpossibleLogs>();
}

#[test]
fn old_constants_have_the_new_values() {
    assert_eq!(cluster::history::MAX_ACTS, cluster::history::MAX_COMMANDS);
    assert_eq!(cluster::history::MAX_AWAKE, cluster::history::MAX_CACHED_BRANCHES);
    assert_eq!(cluster::MAX_COUNTED, cluster::MAX_START_ID);
    assert_eq!(cluster::USUAL_TROUBLE, cluster::DEFAULT_FAULT_PERCENT);
    assert_eq!(lesson::MAX_READ, lesson::MAX_COMPLETED);
    assert_eq!(lesson::seat::MAX_COUNTED, lesson::seat::MAX_SCORED_TURNS);
    assert_eq!(room::limits::MAX_ACTS_A_SECOND, room::limits::MAX_ACTIONS_PER_SECOND);
    assert_eq!(
        room::limits::MAX_PRESENTER_ACTS_A_SECOND,
        room::limits::MAX_PRESENTER_ACTIONS_PER_SECOND
    );
    assert_eq!(room::limits::MAX_ACTS_IN_ROOM, room::limits::MAX_ACTIONS_PER_ROOM);
    assert_eq!(room::limits::MAX_ACTS_EACH, room::limits::MAX_ACTIONS_PER_PARTICIPANT);
    assert_eq!(room::limits::MAX_TABLES, room::limits::MAX_GROUPS);
    assert_eq!(room::limits::MAX_WISHES, room::limits::MAX_SEAT_REQUESTS);
    assert_eq!(room::limits::MAX_WISHES_EACH, room::limits::MAX_SEAT_REQUESTS_PER_PARTICIPANT);
    assert_eq!(room::limits::MAX_LEADING_PAGES, room::limits::MAX_EXTRA_PRESENTERS);
    assert_eq!(room::limits::MAX_TRIES_AT_ONCE, room::limits::WRONG_CODE_BURST);
    assert_eq!(room::limits::TRY_COST_MS, room::limits::WRONG_CODE_INTERVAL_MS);
    assert_eq!(room::limits::MAX_KEPT_ANSWERS, room::limits::MAX_SCORED_ANSWERS);
    assert_eq!(observed::BEGINNING_BYTES, observed::SNIFF_BYTES);
    assert_eq!(exam::CHOSEN, exam::CURATED_COUNT);
}

const _: fn() = || {
    same!(raft::Server::doubt, raft::Server::mark_log_lost);
    same!(raft::Candidate::silent, raft::Candidate::pending_voters);
    same!(cluster::next_trouble_at, cluster::next_fault_at);
    same!(cluster::history::concerned, cluster::history::servers_involved);
    let _ = |nodes: &[cluster::Node], id, broken| {
        cluster::is_forced_election_heeded(nodes.iter(), id, broken)
    };
    same!(cluster::Cluster::trouble, cluster::Cluster::next_fault);
    same!(cluster::Cluster::mending, cluster::Cluster::next_repair);
    same!(cluster::Cluster::waits, cluster::Cluster::is_blocked);
    let _ = |it: &cluster::Safety| cluster::Safety::places_of_commands(it).eq(it.command_indexes());
    same!(cluster::history::Branch::acts, cluster::history::Branch::commands);
    same!(cluster::history::Branch::is_act, cluster::history::Branch::is_command);
    same!(cluster::history::Branch::place_at, cluster::history::Branch::position_at);
    same!(cluster::history::Branch::unplayed, cluster::history::Branch::empty_run);
    same!(cluster::history::Run::unplayed, cluster::history::Run::emptied);
    same!(cluster::history::Run::stage, cluster::history::Run::setup_events);
    same!(cluster::history::History::check_room, cluster::history::History::check_capacity);
    same!(
        cluster::history::History::follow_beside,
        cluster::history::History::follow_on_new_branch
    );
    same!(script::commands::undo_words, script::commands::undo_label);
    same!(script::commands::task_words, script::commands::task_text);
    same!(script::commands::button_words, script::commands::button_label);
    same!(script::transcript::words, script::transcript::event_text);
    same!(script::work, script::work_cost);
    same!(script::NoteFilter::fits, script::MessageFilter::matches);
    same!(script::Instruction::sets_the_stage, script::Instruction::is_setup);
    same!(script::Instruction::begins, script::Instruction::starts_simulation);
    same!(script::Conditions::next_moment, script::Conditions::next_deadline);
    same!(script::Statement::to_read, script::Statement::for_display);
    same!(search::written_out, search::flush_disks);
    same!(search::SearchGoal::most_notes, search::SearchGoal::max_messages);
    same!(search::SearchGoal::read, search::SearchGoal::parse);
    same!(search::Outcome::together_with, search::Outcome::combine);
    same!(lesson::unpack_to_read, lesson::unpack_for_display);
    same!(lesson::Catalog::unpack_to_read, lesson::Catalog::unpack_for_display);
    same!(lesson::seat::Turn::note, lesson::seat::Turn::message);
    same!(lesson::seat::Turn::sheet, lesson::seat::Turn::state_before);
    same!(lesson::seat::Turn::call, lesson::seat::Turn::input);
    same!(lesson::seat::Turn::marks, lesson::seat::Turn::grade);
    same!(lesson::Target::on_sheet_of, lesson::Target::card_server);
    same!(lesson::Page::letters, lesson::Page::display_width);
    same!(lesson::Page::explanation_letters, lesson::Page::explanation_width);
    same!(lesson::Page::opening, lesson::Page::setup_len);
    same!(lesson::Answers::keep, lesson::Answers::insert);
    same!(lesson::Answers::to, lesson::Answers::get);
    same!(share::lines::write_beginning, share::lines::write_header);
    same!(share::lines::read_beginning, share::lines::read_header);
    same!(share::store::StoreText::trouble, share::store::StoreText::warning);
    same!(room::Client::ask, room::Client::submit);
    same!(room::Client::hear, room::Client::handle);
    same!(room::Client::here, room::Client::connected);
    same!(room::Client::you, room::Client::participant_id);
    same!(room::Client::is_in, room::Client::is_connected);
    same!(room::Client::knows_room, room::Client::is_caught_up);
    same!(room::Client::conducts, room::Client::is_conductor);
    same!(room::Client::kept_hours, room::Client::retention_hours);
    same!(room::RoomHost::hear, room::RoomHost::handle);
    same!(room::RoomHost::forget, room::RoomHost::remove_client);
    same!(room::RoomHost::hear_host, room::RoomHost::record_remote_clients);
    same!(room::RoomHost::pages_here, room::RoomHost::local_clients);
    same!(room::RoomHost::set_aside, room::RoomHost::quarantine);
    same!(room::Room::is_led_by, room::Room::is_presenter);
    same!(room::Room::right_votes, room::Room::correct_votes);
    same!(observed::decode_beginning, observed::decode_prefix);
    same!(observed::guess_at, observed::guess_format);
    same!(observed::mistake_behind, observed::exercise_explanation);
    let _ = |reader, mut trace: &[u8]| observed::check_read_by(reader, &mut trace, |_, _| {});
    same!(observed::voted, observed::describe_vote);
    same!(observed::TraceDescription::is_of_clocks, observed::PatternSet::is_shiviz);
    same!(observed::TraceOption::says, observed::TraceOption::description_key);
    same!(observed::TraceReader::described, observed::TraceReader::with_patterns);
    same!(observed::ObservedRun::breaches, observed::ObservedRun::violations);
    same!(observed::ObservedRun::tell_difference, observed::ObservedRun::describe_difference);
    same!(observed::ObservedRun::read_by, observed::ObservedRun::read_with);
    same!(observed::ObservedMoment::begins_to_lead, observed::ObservedMoment::became_leader);
    same!(observed::ObservedMoment::why, observed::ObservedMoment::rule_key);
    same!(exam::reason_against, exam::check_logs);
    same!(exam::Task::right_choices, exam::Task::correct_choices);
    same!(exam::Task::takes_several, exam::Task::is_multiple_choice);
    same!(text::small, text::to_lowercase_char);
    same!(text::in_small_letters, text::to_lowercase);
    same!(text::letters, text::display_width);
    same!(text::shortened, text::truncate);
    same!(text::comes_later, text::is_deferred);
    same!(cluster::Safety::is_moved_by, cluster::Safety::is_affected_by);
    same!(cluster::Safety::follow_lost_log, cluster::Safety::observe_crash);
    same!(cluster::history::Branch::goes_on, cluster::history::Branch::is_continuation);
    same!(cluster::history::History::go_on_from, cluster::history::History::continue_from);
    same!(cluster::history::History::of_kept, cluster::history::History::from_stored);
    same!(cluster::history::History::take_in, cluster::history::History::merge);
    same!(cluster::history::History::look_at, cluster::history::History::switch_to);
    same!(cluster::Cluster::picture, cluster::Cluster::for_inspection);
    same!(lesson::Answers::of_kept, lesson::Answers::from_stored);
    same!(lesson::PageAnswer::tells, lesson::PageAnswer::is_graded);
    same!(lesson::Page::asks_for_an_act, lesson::Page::has_task);
    same!(lesson::seat::Score::of_kept, lesson::seat::Score::from_stored);
    same!(raft::BackUpHint::pass_over, raft::BackUpHint::next_index_to_try);
    let _ = |start| raft::Log::behind(start, []) == raft::Log::after(start, []);
    same!(raft::Server::never_stands, raft::Server::never_campaigns);
    same!(room::Client::lose_line, room::Client::mark_disconnected);
    same!(room::Client::misses_conductor, room::Client::is_conductor_gone);
    same!(room::RoomHost::go_on, room::RoomHost::apply_remote_entry);
    same!(room::RoomHost::look_round, room::RoomHost::tick);
    same!(room::RoomHost::take_unkept, room::RoomHost::take_unsaved);
    same!(script::Setting::goes_without_saying, script::Setting::is_omitted);
    same!(script::Field::are_said_by, script::Field::all_match);
    same!(script::Runner::check_table, script::Runner::check_reachable);
    same!(script::Statement::check_table, script::Statement::check_reachable);
    same!(script::parse_course, script::parse_stages);
    same!(search::Search::from_table, search::Search::from_cluster);
    same!(search::SearchGoal::is_any_fall, search::SearchGoal::is_any_violation);
    same!(search::Model::from_table, search::Model::from_cluster);
    same!(search::Outcome::tell, search::Outcome::describe);
    same!(share::lines::ActLines::behind, share::lines::CommandLines::after);
};

#[expect(dead_code, reason = "it only has to compile")]
fn flush(host: &mut room::RoomHost, queues: &mut impl room::PageQueues) {
    room::RoomHost::tell(host, queues);
}

#[test]
fn every_old_name_is_used_here() {
    let mut count = 0;
    let crates = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("crates"));
    for dir in crates.expect("the crates can be listed").flatten() {
        let source = fs::read_to_string(dir.path().join("src/compat.rs")).unwrap_or_default();
        for item in source.split("#[deprecated").skip(1) {
            let words = item.split(|c: char| !c.is_alphanumeric() && c != '_');
            let mut words = words.skip_while(|it| !["fn", "const", "type", "as"].contains(it));
            let name = words.find(|it| !["fn", "const", "type", "as"].contains(it));
            let name = name.expect("the item has a name");
            let is_used = |end| include_str!("old_names.rs").contains(&format!("::{name}{end}"));
            assert!([',', '(', ':', '<'].into_iter().any(is_used), "{name}");
            count += 1;
        }
    }
    assert!(count > 150, "found only {count} names");
}
