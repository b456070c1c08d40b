//! On every page of every lesson somebody does what the page asks for, at once, and whatever else is at hand:
//! either the lesson goes on, or the page asks whether to take it back.

use std::rc::Rc;

use app_state::{Action, AppState, ClusterAction, Forward, LessonAction, SeatAction, Ways};
use cluster::{Cluster, Command};
use lesson::Lesson;
use script::{Instruction, Played, Runner};

use super::lesson::{lessons, reader};

/// The commands that a reader gives to follow an instruction; `None` if that is not possible now.
fn acts_of(command: &Instruction, cluster: &Cluster) -> Option<Vec<Command>> {
    let mut runner = Runner::new();
    runner.adopt(cluster.clone());
    runner.record();
    runner.run(command, &mut Vec::new()).ok()?;
    let played = runner.take_record().into_iter().map(|played| match played {
        Played::Command(command) => Some(command),
        Played::Fresh(..) => None,
    });
    played.collect()
}

/// Does this by hand; at a seat the reader is shown what Raft does.
fn by_hand(session: AppState, acts: &[Command]) -> AppState {
    acts.iter().fold(session, |session, act| {
        let mut session = match act {
            Command::Deliver(note) => session.after(ClusterAction::Deliver(*note)),
            act => session.after(ClusterAction::Do(act.clone())),
        };
        while session.asked().is_some() {
            session = session.after(SeatAction::ShowMe).after(SeatAction::GoOn);
        }
        session
    })
}

fn place(session: &AppState) -> (usize, (usize, usize)) {
    let reading = session.reading().expect("a lesson is open");
    (reading.page(), reading.steps())
}

/// The lesson as it stands when each of its pages opens.
fn pages(lesson: &Rc<Lesson>) -> Vec<AppState> {
    let mut session = reader().after(LessonAction::Open(lesson.clone(), 0));
    let mut pages = vec![session.clone()];
    while session.lesson_has_next() {
        let page = place(&session).0;
        session = session.after(LessonAction::Forward);
        if place(&session).0 > page {
            pages.push(session.clone());
        }
    }
    assert_eq!(pages.len(), lesson.pages.len(), "{}", lesson.slug);
    pages
}

/// Why the lesson does not come to its end from here.
fn trouble(mut session: AppState) -> Option<String> {
    while session.notice.is_none() && session.lesson_has_next() {
        session = session.after(LessonAction::Forward);
    }
    let is_over = session.reading().is_some_and(|reading| reading.is_over());
    (session.notice.is_some() || !is_over)
        .then(|| format!("at {:?}: {:?}", place(&session), session.notice))
}

/// Does an act by typing it as a script line.
fn typed(session: AppState, act: &Instruction) -> AppState {
    session.after(Action::play_lines(&act.to_string()))
}

/// Does an act in the page's other way, if it has one: a split link by link, a request on the
/// leader's sheet, the leader's crash by the button that names no server.
fn by_other_hand(session: AppState, act: &Command) -> AppState {
    let leader = session.cluster().leader();
    match act {
        Command::Split(sides) => {
            let parted =
                |from, to| sides.iter().any(|side| side.contains(from) != side.contains(to));
            let servers = session.cluster().servers();
            let links = servers.iter().flat_map(|from| servers.iter().map(move |to| (from, to)));
            let links = links.filter(|(from, to)| from < to && parted(*from, *to));
            links.fold(session, |session, (from, to)| {
                session.after(ClusterAction::ToggleLink(from, to, Ways::Both))
            })
        }
        Command::Request(None, _) => session.after(ClusterAction::Request(leader)),
        Command::Crash(server) if leader == Some(*server) => {
            session.after(ClusterAction::CrashLeader)
        }
        act => by_hand(session, std::slice::from_ref(act)),
    }
}

#[test]
fn what_a_page_asks_for_can_be_done_as_soon_as_it_asks_and_however() {
    let mut troubles = Vec::new();
    for lesson in lessons() {
        for mut session in pages(&lesson) {
            let page = place(&session).0;
            while place(&session).0 == page && session.lesson_has_next() {
                let asked = session.reading().and_then(|reading| reading.asked()).cloned();
                let Some(asked) = asked.filter(|_| session.asked().is_none()) else {
                    session = session.after(LessonAction::Forward);
                    continue;
                };
                let acts = acts_of(&asked, session.cluster()).unwrap_or_default();
                let done = by_hand(session.clone(), &acts);
                let otherwise = acts.iter().fold(session.clone(), by_other_hand);
                let ways = [&done, &otherwise, &typed(session.clone(), &asked)];
                let counts = ways.map(|it| !it.is_off_the_path() && place(it) != place(&session));
                if counts != [true; 3] {
                    troubles.push(format!("{} {}: {asked}: {counts:?}", lesson.slug, page + 1));
                    break;
                }
                session = done;
            }
        }
    }
    assert!(troubles.is_empty(), "{}", troubles.join("\n"));
}

/// All that a hand can do at this table, but for what the reader has to type or to choose.
fn at_hand(session: &AppState) -> Vec<Command> {
    let cluster = session.cluster();
    let notes = cluster.network().envelopes().iter().map(|note| note.id);
    let notes = notes.flat_map(|note| [Command::Deliver(note), Command::Drop(note)]);
    let to_server = [
        Command::Timeout,
        Command::Heartbeat,
        Command::Crash,
        Command::Restart,
        Command::Pause,
        Command::Resume,
    ];
    let servers = cluster.servers().iter().flat_map(|server| to_server.map(|act| act(server)));
    let possible = |act: &Command| cluster.check(act).is_ok();
    notes.chain(servers).chain([Command::Heal, Command::Read(None)]).filter(possible).collect()
}

#[test]
fn whatever_else_is_done_counts_or_can_be_taken_back() {
    let (mut troubles, mut counted) = (Vec::new(), 0);
    // A story makes way.
    for lesson in lessons().into_iter().filter(|lesson| !lesson.is_story) {
        for session in pages(&lesson) {
            let page = place(&session).0;
            let lines = lesson.pages[page].lines.iter();
            let asked = lines.filter_map(|line| match &line.command {
                Instruction::You(act) => acts_of(act, session.cluster()),
                _ => None,
            });
            for acts in asked.chain(at_hand(&session).into_iter().map(|act| vec![act])) {
                let done = by_hand(session.clone(), &acts);
                let trouble = if !done.is_off_the_path() {
                    counted += 1;
                    trouble(done)
                } else if session.reading().is_some_and(|it| it.goal().is_some()) {
                    // Every way to a goal is open, and leads back to where the task begins.
                    let back = done.after(LessonAction::Forward);
                    let is_back = back.cluster() == session.cluster() && !back.is_off_the_path();
                    (!is_back).then(|| "it can't be begun again".to_owned())
                } else if done.forward() != Some(Forward::TakeBack) {
                    Some(format!("{:?} leads on", done.forward()))
                } else {
                    let free = done.clone().after(LessonAction::PlayFreely);
                    let back = done.after(LessonAction::Forward);
                    let is_back = back.cluster() == session.cluster() && !back.is_off_the_path();
                    let is_right = is_back && free.forward() == Some(Forward::Return);
                    (!is_right).then(|| "it can't be taken back".to_owned())
                };
                let with_place = |why| format!("{} {}: {acts:?}: {why}", lesson.slug, page + 1);
                troubles.extend(trouble.map(with_place));
            }
        }
    }
    assert!(troubles.is_empty(), "{}", troubles.join("\n"));
    assert!(counted > 500, "{counted}");
}
