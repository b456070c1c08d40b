//! A parsed lesson: a sequence of pages, each with text and a script that drives the simulator.

use std::rc::Rc;

use script::{
    ActionCounts, ActionLimits, AppliedChange, Conditions, Error, Instruction, Runner, Sentence,
    Statement,
};
use text::key;

use super::markdown::{Block, PageChoice, plain_text};
use super::shuffle::choice_order;
use super::target::Target;

/// A lesson: a sequence of pages with text and script commands.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Lesson {
    /// The ID that identifies the lesson in links and URLs, such as `split-vote`. It is the file
    /// name without the extension.
    pub slug: String,
    /// The title, in the lesson's language.
    pub title: String,
    /// A one-sentence summary.
    pub summary: String,
    /// The number of minutes that the lesson takes in a workshop.
    pub minutes: u32,
    /// The lesson's position in the course. Lower numbers come first.
    pub order: u32,
    /// The heading that the lesson is listed under, or an empty string.
    pub chapter: String,
    /// The sections of the paper that the lesson covers, such as `§5.2`, or an empty string.
    pub paper: String,
    /// Additional search keywords, such as `commit index`.
    pub keywords: Vec<String>,
    /// Whether the lesson is a story: a guided demo that advances automatically and ends when the
    /// user takes over.
    pub is_story: bool,
    /// The frequently asked questions that the lesson answers.
    pub questions: Vec<LearnerQuestion>,
    /// The pages. There is always at least one.
    pub pages: Vec<Page>,
    /// The Markdown of a custom lesson, which the page keeps so that it can pass the lesson on. The
    /// parser leaves it unset, and it is never packed.
    pub source: Option<Rc<str>>,
}

/// A learner's question, and where the lesson answers it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LearnerQuestion {
    /// The index of the page that answers the question.
    pub page: usize,
    /// The question in the learner's words.
    pub text: String,
}

/// A page of a lesson.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Page {
    /// The text shown to the audience.
    pub body: Vec<Block>,
    /// The text that the audience does not see at first: the [explanation](Self::explanation)
    /// followed by the [speaker notes](Self::speaker_notes).
    pub notes: Vec<Block>,
    /// The page's script. Its line numbers refer to the lesson file.
    pub lines: Rc<[Statement]>,
}

impl Lesson {
    /// Iterates over the script lines of all pages.
    pub fn lines(&self) -> impl Iterator<Item = &Statement> {
        self.pages.iter().flat_map(|page| page.lines.iter())
    }

    /// Returns the indices of a page's choices in display order. See [`choice_order`].
    #[must_use]
    pub fn choice_order(&self, page: usize) -> Vec<usize> {
        choice_order(&self.slug, page, self.pages.get(page).map_or(0, |it| it.choices().len()))
    }

    /// Runs the whole lesson as if the reader performed every task.
    ///
    /// # Errors
    ///
    /// Returns an error for the first command that is rejected or the first expectation that fails.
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
            // The lines after a `goal` are a sample solution, so check that they reached the goal.
            page.goal().map_or(Ok(()), |(nth, goal)| {
                let command = Instruction::Expect(goal.clone());
                run(&Statement::new(page.lines[nth].number, command))
            })
        })
    }
}

impl Page {
    /// Returns the page's explanation, or an empty slice if there is none. The explanation is shown
    /// after the reader has done the task or answered the question, once the page's commands have
    /// finished.
    #[must_use]
    pub fn explanation(&self) -> &[Block] {
        self.notes.first().and_then(Block::as_explanation).unwrap_or_default()
    }

    /// Returns the notes for the presenter, without the explanation.
    #[must_use]
    pub fn speaker_notes(&self) -> &[Block] {
        &self.notes[usize::from(!self.explanation().is_empty())..]
    }

    /// Returns the UI elements that the explanation highlights.
    #[must_use]
    pub fn explanation_targets(&self) -> Vec<Target> {
        let mut targets = Vec::new();
        self.explanation().iter().for_each(|block| block.add_targets(&mut targets));
        targets
    }

    /// Returns the UI elements that the page's text highlights.
    #[must_use]
    pub fn targets(&self) -> Vec<Target> {
        let mut targets = Vec::new();
        self.body.iter().for_each(|block| block.add_targets(&mut targets));
        targets
    }

    /// Returns the choices of the page's multiple-choice question, if it has one.
    #[must_use]
    pub fn choices(&self) -> &[PageChoice] {
        let choices = self.body.iter().find_map(|block| match block {
            Block::Choices(choices) => Some(&choices[..]),
            _ => None,
        });
        choices.unwrap_or_default()
    }

    /// Returns the index of the page's `goal` line, along with the conditions that define the goal.
    #[must_use]
    pub fn goal(&self) -> Option<(usize, &Conditions)> {
        self.lines.iter().enumerate().find_map(|(nth, line)| match &line.command {
            Instruction::Goal(goal) => Some((nth, goal)),
            _ => None,
        })
    }

    /// Returns the number of simulation steps that the sample solution takes to reach the page's
    /// goal, for comparison with the reader's attempt. Earlier pages are not run, because a page
    /// with a goal sets up its own cluster.
    #[must_use]
    pub fn steps_to_goal(&self) -> Option<u64> {
        let (nth, _) = self.goal()?;
        let mut runner = Runner::new();
        let (before, solution) = self.lines.split_at(nth);
        for line in before {
            // This runner has not run the earlier pages, so a line that undoes their changes may
            // fail. Ignore such errors.
            let _ = runner.run_line(line, &mut Vec::new());
        }
        let start = runner.cluster().steps();
        let succeeds = solution.iter().all(|line| runner.run_line(line, &mut Vec::new()).is_ok());
        (succeeds && !self.withholds_solution()).then(|| runner.cluster().steps() - start)
    }

    /// Returns the limits on the actions that the reader may use to reach the goal.
    #[must_use]
    pub fn limits(&self) -> Option<&ActionLimits> {
        self.lines.iter().find_map(|line| match &line.command {
            Instruction::Limit(limits) => Some(limits),
            _ => None,
        })
    }

    /// Checks that the sample solution stays within the limits.
    fn check_limits(&self) -> Result<(), Error> {
        let (Some(limits), Some((nth, _))) = (self.limits(), self.goal()) else {
            return Ok(());
        };
        let (mut runner, mut counts) = (Runner::new(), ActionCounts::default());
        for (index, line) in self.lines.iter().enumerate() {
            let before = runner.cluster().clone();
            runner.record();
            // This runner has not run the earlier pages, so a line that undoes their changes may
            // fail. Ignore such errors.
            let _ = runner.run_line(line, &mut Vec::new());
            if index <= nth {
                continue;
            }
            counts.count_arrivals(&before, runner.cluster());
            for played in runner.take_record() {
                if let AppliedChange::Command(command) = played {
                    counts.count(&command);
                }
            }
            if limits.exceeded_by(&counts).is_some() {
                let sentence = Sentence::of(key!("lesson-error-over-limit"));
                return Err(Error { line: line.number, message: sentence });
            }
        }
        Ok(())
    }

    /// Returns the display width of the page's text in columns. A Chinese character is two columns
    /// wide.
    #[must_use]
    pub fn display_width(&self) -> usize {
        text::display_width(&plain_text(&self.body))
    }

    /// Returns the display width of the page's explanation, measured in the same way as in
    /// [`display_width`](Self::display_width).
    #[must_use]
    pub fn explanation_width(&self) -> usize {
        text::display_width(&plain_text(self.explanation()))
    }

    /// Returns the page's first heading or paragraph as plain text, for a list of pages.
    #[must_use]
    pub fn title(&self) -> String {
        plain_text(&self.body[..self.body.len().min(1)]).trim().to_owned()
    }

    /// Returns everything before the page's choices as one line of plain text.
    pub fn question(&self) -> String {
        let before_choices = self.body.split(|block| matches!(block, Block::Choices(_))).next();
        let text = plain_text(before_choices.unwrap_or_default());
        text.split_whitespace().collect::<Vec<_>>().join(" ")
    }

    /// Returns how many script lines run before the page is shown.
    ///
    /// Every line before the reader's first action runs in advance, so that the cluster is in the
    /// state that the text describes. If the reader has nothing to do on the page, only the lines
    /// before the first [step](is_step) run in advance.
    #[must_use]
    pub fn setup_len(&self) -> usize {
        let lines = || self.lines.iter().map(|line| &line.command);
        let is_action = |command: &Instruction| matches!(command, Instruction::You(_));
        let assigns_server = |command: &Instruction| matches!(command.with_any_leader(), Instruction::Ask(it) if !it.is_empty());
        // `ask` lets the reader act as a server. The first step after `ask` counts as an action,
        // because that step may deliver an input to the server, and the reader is then quizzed on
        // it.
        let first_step_after_ask = lines().position(assigns_server).and_then(|ask_index| {
            lines().skip(ask_index).position(is_step).map(|offset| ask_index + offset)
        });
        // The lines after a goal are its sample solution.
        let solution = self.goal().map(|(nth, _)| nth + 1);
        let actions =
            lines().position(is_action).into_iter().chain(first_step_after_ask).chain(solution);
        actions.min().or_else(|| lines().position(is_step)).unwrap_or(self.lines.len())
    }

    /// Returns whether the page asks the reader to perform an action or reach a goal.
    #[must_use]
    pub fn has_task(&self) -> bool {
        let is_task =
            |line: &Statement| matches!(line.command, Instruction::You(_) | Instruction::Goal(_));
        self.lines.iter().any(is_task)
    }
}

/// Returns whether a script line acts on the running cluster, unlike setup lines and `expect`,
/// `bookmark`, `note`, `goal`, `limit` and `ask` lines.
///
/// Only such a line can be a separate step in playback, but not every one is: the web app usually
/// runs `timer` and `drop` together with the preceding step.
#[must_use]
pub fn is_step(command: &Instruction) -> bool {
    let is_declaration = matches!(
        command.with_any_leader(),
        Instruction::Expect(_)
            | Instruction::Talk(_)
            | Instruction::Goal(_)
            | Instruction::Limit(_)
            | Instruction::Ask(_)
    );
    !command.is_setup() && !is_declaration
}
