//! A browser's storage and tabs, in memory.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

use app_state::attempts::Device;
use app_state::{Action, AppState, ClockAction, Forward, LessonAction, ProgressAction, Records};
use cluster::Settings;
use exam::ExamPlan;
use lesson::Lesson;
use saved_work::{ExamRecord, Homework, StorageArea};

/// A storage area. Its clones refer to the same data.
#[derive(Clone, Default)]
pub struct Area {
    pub items: Rc<RefCell<BTreeMap<String, String>>>,
    quota: Rc<Cell<Option<usize>>>,
}

impl Area {
    pub fn with(items: &[(&str, &str)]) -> Self {
        let area = Self::default();
        items.iter().for_each(|(key, text)| assert!(area.set(key, text)));
        area
    }

    /// Leaves room for this many more bytes, as another project on the origin could.
    pub fn leave_room(&self, bytes: usize) {
        self.quota.set(Some(self.used() + bytes));
    }

    /// Returns a copy with its own data.
    pub fn detached(&self) -> Self {
        Self { items: Rc::new((*self.items).clone()), quota: Rc::new((*self.quota).clone()) }
    }

    fn used(&self) -> usize {
        self.items.borrow().iter().map(|(key, text)| key.len() + text.len()).sum()
    }
}

impl StorageArea for Area {
    fn get(&self, key: &str) -> Option<String> {
        self.items.borrow().get(key).cloned()
    }

    fn set(&self, key: &str, text: &str) -> bool {
        let freed = self.get(key).map_or(0, |old| key.len() + old.len());
        let needed = self.used() - freed + key.len() + text.len();
        let fits = self.quota.get().is_none_or(|quota| needed <= quota);
        if fits {
            self.items.borrow_mut().insert(key.to_owned(), text.to_owned());
        }
        fits
    }

    fn remove(&self, key: &str) {
        self.items.borrow_mut().remove(key);
    }

    fn keys(&self) -> Vec<String> {
        self.items.borrow().keys().cloned().collect()
    }
}

/// Returns a greater number each time, which serves as a time or as a random ID.
pub fn tick() -> u64 {
    thread_local!(static CLOCK: Cell<u64> = const { Cell::new(1_000) });
    CLOCK.replace(CLOCK.get() + 1_000)
}

/// Returns what a tab that opens now would find.
pub fn next_visit(shared: &Area) -> Homework<Area> {
    Homework::new(shared.clone(), Area::default(), tick())
}

pub fn plan() -> ExamPlan {
    ExamPlan::parse(["logs", "3", "7"]).expect("the plan is valid")
}

/// Returns a lesson with three questions, whose first choice is correct.
pub fn quiz(slug: &str) -> Rc<Lesson> {
    let question = "Which?\n\n- [x] This\n  Yes.\n- [ ] That\n  No.\n\n---\n\n";
    let front = "---\ntitle: T\nsummary: S\nminutes: 1\norder: 1\n---\n\n";
    let text = format!("{front}Start.\n\n---\n\n{}End.\n", question.repeat(3));
    lesson::read(slug, &text).expect("the lesson is valid").into()
}

/// A tab, which uses its [`Homework`] as the page does. It sees the work of other tabs only after
/// [`Tab::refresh`], because the browser's `storage` event can be late.
pub struct Tab {
    pub work: Homework<Area>,
    pub state: AppState,
    pub exam: ExamRecord,
    pub area: Area,
    shared: Area,
}

impl Tab {
    pub fn open(shared: &Area) -> Self {
        let state = AppState::new(Settings::default()).expect("the settings are valid");
        Self::load(shared.clone(), Area::default(), state)
    }

    fn load(shared: Area, area: Area, state: AppState) -> Self {
        let work = Homework::new(shared.clone(), area.clone(), tick());
        let state = state.after(ClockAction::Animate(false));
        let mut tab = Self { work, state, exam: ExamRecord::default(), area, shared };
        tab.refresh();
        tab
    }

    pub fn reload(&mut self) {
        let lesson = self.state.lessons().reading().map(|reading| reading.lesson().clone());
        let (state, _) = AppState::restored(&self.state.stored()).expect("the run replays");
        *self = Self::load(self.shared.clone(), self.area.clone(), state);
        self.act(ProgressAction::Resume(lesson));
    }

    pub fn refresh(&mut self) {
        self.exam = self.work.exam(&plan());
        let device = Device { id: self.work.device_id(), now_ms: tick() };
        self.act(ProgressAction::LoadRecords(self.work.lessons().into(), device));
    }

    pub fn act(&mut self, action: impl Into<Action>) {
        self.state = self.state.clone().after(action);
        if **self.state.lessons().records() != Records::default() {
            self.work.save_lessons(self.state.lessons().records());
        }
    }

    /// Goes through the open lesson for this many presses, always picking this choice.
    pub fn study(&mut self, presses: usize, choice: usize) {
        for _ in 0..presses {
            let Some(reading) = self.state.lessons().reading() else { return };
            let is_asked = reading.has_open_question() && reading.answer().graded == 0;
            if is_asked || self.state.forward() != Some(Forward::End) {
                self.act(if is_asked {
                    LessonAction::Choose(choice)
                } else {
                    LessonAction::Forward
                });
            }
        }
    }
}
