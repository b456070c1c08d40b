//! The former names of renamed items. They keep existing programs compiling.

use cluster::Cluster;
use script::Sentence;

use crate::{Model, Outcome, Search, SearchGoal};

#[doc(hidden)]
#[deprecated(note = "use `ScheduleEvent`")]
pub use crate::ScheduleEvent as Happening;

#[doc(hidden)]
#[deprecated(note = "use `Granularity`")]
pub use crate::Granularity as Grain;

#[doc(hidden)]
#[deprecated(note = "use `flush_disks`")]
#[must_use]
pub fn written_out(cluster: &Cluster) -> (Cluster, String) {
    crate::flush_disks(cluster)
}

impl Model {
    #[doc(hidden)]
    #[deprecated(note = "use `from_cluster`")]
    #[must_use]
    pub fn from_table(cluster: &Cluster) -> [Self; 2] {
        Self::from_cluster(cluster)
    }
}

impl Outcome {
    #[doc(hidden)]
    #[deprecated(note = "use `combine`")]
    #[must_use]
    pub fn together_with(self, next: Self) -> Self {
        self.combine(next)
    }

    #[doc(hidden)]
    #[deprecated(note = "use `describe`")]
    pub fn tell(&self, model: &Model, goal: &SearchGoal) -> String {
        self.describe(model, goal)
    }
}

impl Search {
    #[doc(hidden)]
    #[deprecated(note = "use `from_cluster`")]
    #[must_use]
    pub fn from_table(cluster: &Cluster) -> Option<Vec<Self>> {
        Self::from_cluster(cluster)
    }
}

impl SearchGoal {
    #[doc(hidden)]
    #[deprecated(note = "use `max_messages`")]
    #[must_use]
    pub fn most_notes(&self) -> Option<usize> {
        self.max_messages()
    }

    #[doc(hidden)]
    #[deprecated(note = "use `parse`")]
    pub fn read(text: &str, servers: usize) -> Result<Self, Sentence> {
        Self::parse(text, servers)
    }

    #[doc(hidden)]
    #[deprecated(note = "use `is_any_violation`")]
    #[must_use]
    pub fn is_any_fall(&self) -> bool {
        self.is_any_violation()
    }
}
