//! A lesson as it is read: pages, each with text and commands.

use std::rc::Rc;

use script::{
    ActCounts, ActLimits, Conditions, Error, Instruction, Played, Runner, Sentence, Statement,
};
use text::key;

use super::markdown::{Block, PageChoice, plain_text};
use super::target::Target;

/// A lesson: pages of text with commands between them.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Lesson {
    /// The lesson's name in links and URLs: the name of its file, such as `split-vote`.
    pub slug: String,
    /// The title, in the lesson's language.
    pub title: String,
    /// A one-sentence summary.
    pub summary: String,
    /// How long the lesson takes in a workshop, in minutes.
    pub minutes: u32,
    /// Where it stands among the others: smaller comes first.
    pub order: u32,
    /// Under which heading it stands in the list; empty for none.
    pub chapter: String,
    /// The sections of the paper that it is about, such as `§5.2`; may be empty.
    pub paper: String,
    /// Other words by which people look for the lesson: the field's, as `commit index`.
    pub words: Vec<String>,
    /// Whether it is a story: it goes on by itself, and makes way for whoever does something else.
    pub is_story: bool,
    /// Questions of learners that the lesson answers.
    pub questions: Vec<LearnerQuestion>,
    /// The pages, at least one.
    pub pages: Vec<Page>,
}

/// A learner's question, and where the lesson answers it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LearnerQuestion {
    /// The page with the answer, counted from 0.
    pub page: usize,
    /// The question in the learner's words.
    pub text: String,
}

/// A page of a lesson.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Page {
    /// The text shown to the audience.
    pub body: Vec<Block>,
    /// The speaker notes, which only the speaker sees.
    pub notes: Vec<Block>,
    /// The page's script; its line numbers are those of the lesson's file.
    pub lines: Rc<[Statement]>,
}

impl Lesson {
    /// All commands of the lesson, in order.
    pub fn lines(&self) -> impl Iterator<Item = &Statement> {
        self.pages.iter().flat_map(|page| page.lines.iter())
    }

    /// Runs all commands as if the reader did all that is asked for.
    ///
    /// # Errors
    /// The first line that can't be carried out, or expects what is not so.
    pub fn check(&self) -> Result<(), Error> {
        let mut runner = Runner::new();
        let mut events = Vec::new();
        let mut run = |line: &Statement| {
            events.clear();
            runner.run_line(line, &mut events)
        };
        self.pages.iter().try_for_each(|page| {
            page.lines.iter().try_for_each(&mut run)?;
            page.check_limits()?;
            // What is written behind a goal has to lead there.
            page.goal().map_or(Ok(()), |(nth, goal)| {
                let command = Instruction::Expect(goal.clone());
                run(&Statement::new(page.lines[nth].number, command))
            })
        })
    }
}

impl Page {
    /// Everything on the page that stands out on the stage.
    #[must_use]
    pub fn targets(&self) -> Vec<Target> {
        let mut targets = Vec::new();
        self.body.iter().for_each(|block| block.add_targets(&mut targets));
        targets
    }

    /// The answers to choose from; empty where the page asks no such question.
    #[must_use]
    pub fn choices(&self) -> &[PageChoice] {
        let choices = self.body.iter().find_map(|block| match block {
            Block::Choices(choices) => Some(&choices[..]),
            _ => None,
        });
        choices.unwrap_or_default()
    }

    /// The index of the page's goal statement, and the conditions that the reader is to reach in any way.
    #[must_use]
    pub fn goal(&self) -> Option<(usize, &Conditions)> {
        self.lines.iter().enumerate().find_map(|(nth, line)| match &line.command {
            Instruction::Goal(goal) => Some((nth, goal)),
            _ => None,
        })
    }

    /// How many steps of the cluster the way takes that is written behind the goal: who needs no more is as
    /// good. A page with a goal begins with a cluster of its own.
    #[must_use]
    pub fn steps_to_goal(&self) -> Option<u64> {
        let (nth, _) = self.goal()?;
        let mut runner = Runner::new();
        let (before, way) = self.lines.split_at(nth);
        for line in before {
            // What an earlier page has left is not there to be mended.
            let _ = runner.run_line(line, &mut Vec::new());
        }
        let start = runner.cluster().steps();
        let arrives = way.iter().all(|line| runner.run_line(line, &mut Vec::new()).is_ok());
        arrives.then(|| runner.cluster().steps() - start)
    }

    /// The limits on the reader's acts on the way to the goal.
    #[must_use]
    pub fn limits(&self) -> Option<&ActLimits> {
        self.lines.iter().find_map(|line| match &line.command {
            Instruction::Limit(limits) => Some(limits),
            _ => None,
        })
    }

    /// Whether the way that is written behind the goal keeps to the limits.
    fn check_limits(&self) -> Result<(), Error> {
        let (Some(limits), Some((nth, _))) = (self.limits(), self.goal()) else {
            return Ok(());
        };
        let (mut runner, mut done) = (Runner::new(), ActCounts::default());
        for (place, line) in self.lines.iter().enumerate() {
            let before = runner.cluster().clone();
            runner.record();
            // What an earlier page has left is not there to be mended.
            let _ = runner.run_line(line, &mut Vec::new());
            if place <= nth {
                continue;
            }
            done.count_arrivals(&before, runner.cluster());
            for played in runner.take_record() {
                if let Played::Command(command) = played {
                    done.count(&command);
                }
            }
            if limits.exceeded_by(&done).is_some() {
                let sentence = Sentence::of(key!("lesson-error-over-limit"));
                return Err(Error { line: line.number, sentence });
            }
        }
        Ok(())
    }

    /// How many letters the room reads; a Chinese character counts for two.
    #[must_use]
    pub fn letters(&self) -> usize {
        text::letters(&plain_text(&self.body))
    }

    /// How many of its lines have happened when it opens: all up to the reader's first act, so that the
    /// text and the table agree. Of a page that asks for none, only what sets the stage.
    #[must_use]
    pub fn opening(&self) -> usize {
        let lines = || self.lines.iter().map(|line| &line.command);
        let asks = |command: &Instruction| matches!(command, Instruction::You(_));
        let seats =
            |command: &Instruction| matches!(command, Instruction::Ask(it) if !it.is_empty());
        // Behind `ask` what comes to the seat is asked.
        let at_seat = lines().position(seats).and_then(|seated| {
            lines().skip(seated).position(is_step).map(|behind| seated + behind)
        });
        // What leads to a goal comes behind it.
        let way = self.goal().map(|(nth, _)| nth + 1);
        let acts = lines().position(asks).into_iter().chain(at_seat).chain(way);
        acts.min().or_else(|| lines().position(is_step)).unwrap_or(self.lines.len())
    }

    /// Whether the reader is asked to do something here.
    #[must_use]
    pub fn asks_for_an_act(&self) -> bool {
        let asks =
            |line: &Statement| matches!(line.command, Instruction::You(_) | Instruction::Goal(_));
        self.lines.iter().any(asks)
    }
}

/// Whether a line is a step of its own: what only sets the stage comes with the one before, and
/// what is expected, with what brought it about.
#[must_use]
pub fn is_step(command: &Instruction) -> bool {
    let is_said = matches!(
        command,
        Instruction::Expect(_) | Instruction::Goal(_) | Instruction::Limit(_) | Instruction::Ask(_)
    );
    !command.sets_the_stage() && !is_said
}
