//! Playback of the simulation: whether the virtual clock runs, how fast, and what it is waiting
//! for.
//!
//! Speed is expressed as a *slowdown*: the number of real seconds per virtual second. The *Auto*
//! speed varies the slowdown with the activity in the cluster. In *hold* mode, messages wait until
//! the user delivers them.

mod delivery;
mod pace;
mod speed;

use std::rc::Rc;

use cluster::{Cluster, Command, EnvelopeId, FaultInjector, Mode};
use lesson::seat::Answer;
use raft::Micros;

pub use self::delivery::StepDelivery;
pub(crate) use self::delivery::message_of;
pub use self::pace::Pace;
pub(crate) use self::pace::flight_slowdown;
pub use self::speed::{SPEEDS, Speed};
use crate::seat::Prompt;

/// The smallest slowdown at which the user can read events as they happen. At a slowdown of 10, a
/// message is in flight for only an eighth of a second.
const READABLE_SLOWDOWN: u32 = 20;

/// The state of the clock. Exactly one activity is in progress at a time, and starting an activity
/// ends the previous one.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Playback {
    activity: Activity,
    speed: Speed,
    animates: bool,
    /// The number of animations started so far.
    animation_count: u64,
    faults: FaultInjector,
    skips_routine: bool,
}

/// The clock's current activity. `resumes` records whether the clock restarts when the activity
/// ends.
#[derive(Clone, PartialEq, Eq, Debug)]
enum Activity {
    Playing,
    /// Paused. If `resumes` is set, the pause is due to hold mode and ends when the user releases
    /// the messages.
    Paused {
        resumes: bool,
    },
    /// Paused while the Share panel is open.
    Sharing,
    /// Animating a step, which is executed when the animation ends.
    Stepping {
        animation: Rc<StepAnimation>,
        resumes: bool,
    },
    /// Waiting for the user to predict how a server handles its next input.
    Prompting {
        prompt: Rc<Prompt>,
        resumes: bool,
    },
}

/// The animation that precedes a step: the clock advances to the time of the event, and the
/// messages that the step delivers move to their receivers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StepAnimation {
    /// A number that identifies this animation.
    pub number: u64,
    /// The step to execute when the animation ends.
    pub step: PendingStep,
    /// The virtual time at which the animation ends.
    pub until: Micros,
    /// The message that the step is about.
    pub message: Option<EnvelopeId>,
    /// That message, and all that move with it.
    pub deliveries: Vec<StepDelivery>,
}

impl StepAnimation {
    /// Returns whether this is the pause between two commands of a script or a recording.
    #[must_use]
    pub fn is_beat(&self) -> bool {
        matches!(self.step, PendingStep::Beat)
    }
}

/// A step that has been requested but not executed yet.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum PendingStep {
    /// A command.
    Command(Command),
    /// The delivery of several messages.
    Deliveries(Vec<EnvelopeId>),
    /// The next line of the script.
    Line,
    /// The next command of a script or a recording that is playing. The animation is the pause before it, so
    /// interrupting the animation does not execute the command.
    Beat,
    /// Routine steps, and then the step that ends at a stop. The routine steps run during the
    /// animation, unless it is that of a delivery.
    Leap {
        /// The virtual time at which the animation began.
        from: Micros,
        /// The position after the routine steps.
        end: u64,
        /// Whether the animation is that of the last step's delivery.
        shows_last_step: bool,
    },
    /// The next recorded step.
    Recorded,
    /// The next line of the lesson.
    Lesson,
}

impl Default for Playback {
    fn default() -> Self {
        Self {
            activity: Activity::Playing,
            speed: Speed::AUTO,
            animates: true,
            animation_count: 0,
            faults: FaultInjector::default(),
            skips_routine: true,
        }
    }
}

impl Playback {
    /// Returns the number of real seconds that one virtual second takes at a fixed speed. The Auto
    /// speed varies around this value; see [`Pace`].
    #[must_use]
    pub fn slowdown(&self) -> u32 {
        self.speed.slowdown
    }

    /// Returns whether the speed is Auto.
    #[must_use]
    pub fn is_auto(&self) -> bool {
        self.speed.is_auto
    }

    /// Returns the selected speed.
    #[must_use]
    pub fn speed(&self) -> Speed {
        self.speed
    }

    /// Returns whether steps are animated.
    #[must_use]
    pub fn animates(&self) -> bool {
        self.animates
    }

    /// Returns the probability of random faults as a percentage, or `None` if fault injection is
    /// off.
    #[must_use]
    pub fn fault_percent(&self) -> Option<u8> {
        self.faults.percent()
    }

    pub(crate) fn faults(&self) -> &FaultInjector {
        &self.faults
    }

    pub(crate) fn faults_mut(&mut self) -> &mut FaultInjector {
        &mut self.faults
    }

    /// Returns whether Step and Back pass over routine traffic.
    #[must_use]
    pub fn skips_routine(&self) -> bool {
        self.skips_routine
    }

    /// Returns the animation in progress.
    #[must_use]
    pub fn animation(&self) -> Option<&StepAnimation> {
        match &self.activity {
            Activity::Stepping { animation, .. } => Some(animation),
            _ => None,
        }
    }

    /// Returns the prompt that is waiting for the user's answer.
    #[must_use]
    pub fn prompt(&self) -> Option<&Rc<Prompt>> {
        match &self.activity {
            Activity::Prompting { prompt, .. } => Some(prompt),
            _ => None,
        }
    }

    pub(crate) fn is_playing(&self, cluster: &Cluster) -> bool {
        match &self.activity {
            Activity::Playing => true,
            Activity::Stepping { animation, resumes } => {
                *resumes && (cluster.mode() != Mode::Hold || animation.is_beat())
            }
            Activity::Paused { .. } | Activity::Sharing | Activity::Prompting { .. } => false,
        }
    }

    /// Returns whether timer ticks advance the clock right now.
    pub(crate) fn accepts_ticks(&self) -> bool {
        matches!(self.activity, Activity::Playing)
    }

    /// Returns whether an animation or a prompt is in progress.
    pub(crate) fn is_busy(&self) -> bool {
        matches!(self.activity, Activity::Stepping { .. } | Activity::Prompting { .. })
    }

    pub(crate) fn is_fast(&self) -> bool {
        self.slowdown() < READABLE_SLOWDOWN
    }

    /// Returns whether the clock is running or will run once the current activity ends.
    pub(crate) fn resumes(&self) -> bool {
        match self.activity {
            Activity::Playing => true,
            Activity::Sharing => false,
            Activity::Paused { resumes }
            | Activity::Stepping { resumes, .. }
            | Activity::Prompting { resumes, .. } => resumes,
        }
    }

    /// Starts the clock unconditionally.
    pub(crate) fn play(&mut self) {
        self.activity = Activity::Playing;
    }

    /// Ends the current activity and starts the clock if `resumes` is set. In hold mode, the clock
    /// does not start until the messages are released. After a safety violation, it does not start
    /// at all.
    pub(crate) fn resume_if(&mut self, resumes: bool, cluster: &Cluster) {
        let is_holding = cluster.mode() == Mode::Hold;
        self.activity = if resumes && !is_holding && cluster.violation().is_none() {
            Activity::Playing
        } else {
            Activity::Paused { resumes: resumes && is_holding }
        };
    }

    /// Pauses the clock. An animation or prompt continues, but the clock stays paused after it.
    pub(crate) fn pause(&mut self) {
        match &mut self.activity {
            Activity::Playing | Activity::Sharing => {
                self.activity = Activity::Paused { resumes: false };
            }
            Activity::Paused { resumes }
            | Activity::Stepping { resumes, .. }
            | Activity::Prompting { resumes, .. } => *resumes = false,
        }
    }

    /// Sets whether a paused clock starts again as soon as it can.
    pub(crate) fn set_resumes(&mut self, value: bool) {
        if let Activity::Paused { resumes } | Activity::Prompting { resumes, .. } =
            &mut self.activity
        {
            *resumes = value;
        }
    }

    pub(crate) fn pause_for_sharing(&mut self) {
        if self.accepts_ticks() {
            self.activity = Activity::Sharing;
        }
    }

    /// Restarts the clock if it is paused only because the Share panel was open.
    pub(crate) fn end_sharing(&mut self, cluster: &Cluster) {
        if matches!(self.activity, Activity::Sharing) {
            self.resume_if(true, cluster);
        }
    }

    pub(crate) fn start_animation(
        &mut self,
        step: PendingStep,
        until: Micros,
        message: Option<EnvelopeId>,
        deliveries: Vec<StepDelivery>,
    ) {
        self.animation_count += 1;
        let animation =
            StepAnimation { number: self.animation_count, step, until, message, deliveries };
        self.activity =
            Activity::Stepping { animation: Rc::new(animation), resumes: self.resumes() };
    }

    /// Ends the animation without executing its step, and returns that step.
    pub(crate) fn take_animation(&mut self, cluster: &Cluster) -> Option<PendingStep> {
        let step = self.animation()?.step.clone();
        self.resume_if(self.resumes(), cluster);
        Some(step)
    }

    pub(crate) fn open_prompt(&mut self, prompt: Prompt) {
        self.activity = Activity::Prompting { prompt: Rc::new(prompt), resumes: self.resumes() };
    }

    pub(crate) fn choose_answer(&mut self, question: usize, answer: Option<Answer>) {
        if let Activity::Prompting { prompt, .. } = &mut self.activity {
            Rc::make_mut(prompt).choose(question, answer);
        }
    }

    /// Closes and returns the prompt, leaving the clock paused. Also returns whether the clock was
    /// running before the prompt opened.
    pub(crate) fn take_prompt(&mut self, cluster: &Cluster) -> Option<(Rc<Prompt>, bool)> {
        let (prompt, resumes) = (self.prompt()?.clone(), self.resumes());
        self.activity = Activity::Paused { resumes: resumes && cluster.mode() == Mode::Hold };
        Some((prompt, resumes))
    }

    pub(crate) fn set_slowdown(&mut self, slowdown: u32) {
        self.speed = Speed::fixed(slowdown);
    }

    pub(crate) fn set_speed(&mut self, Speed { slowdown, is_auto }: Speed) {
        self.speed = Speed { is_auto, ..Speed::fixed(slowdown) };
    }

    pub(crate) fn set_auto(&mut self) {
        self.speed = Speed::AUTO;
    }

    pub(crate) fn slow_down(&mut self) {
        self.speed = self.speed.slower().unwrap_or(self.speed);
    }

    pub(crate) fn speed_up(&mut self) {
        self.speed = self.speed.faster().unwrap_or(self.speed);
    }

    /// Turns animations on or off and returns the previous setting.
    pub(crate) fn set_animates(&mut self, animates: bool) -> bool {
        std::mem::replace(&mut self.animates, animates)
    }

    pub(crate) fn set_skips_routine(&mut self, skips: bool) {
        self.skips_routine = skips;
    }

    /// Sets the probability of random faults and returns the previous setting.
    pub(crate) fn set_fault_percent(&mut self, percent: Option<u8>) -> Option<u8> {
        self.faults.set_percent(percent)
    }

    /// Prepares for a new run by starting the clock and turning off fault injection.
    pub(crate) fn reset(&mut self) {
        (self.activity, self.faults) = (Activity::Playing, FaultInjector::default());
    }

    /// Copies the speed and the settings for stepping.
    pub(crate) fn copy_preferences(&mut self, other: &Self) {
        (self.speed, self.animates) = (other.speed, other.animates);
        self.skips_routine = other.skips_routine;
    }
}
