//! [`PracticeScores`]: the score in the exam's practice questions, which each device counts by itself.

use exam::ExamScore;

/// The score of each device, stored as lines such as `5: 17 9 12`.
///
/// Earlier releases stored one score without a device. It is named after its counts, so that two copies of it
/// count once.
#[derive(Default)]
pub(crate) struct PracticeScores(Vec<(String, ExamScore)>);

impl PracticeScores {
    /// Parses and merges copies of the stored text. A device's score with the most answers wins, or else the first.
    pub(crate) fn from_texts(texts: &[&str]) -> Self {
        let mut scores = Self::default();
        for line in texts.iter().flat_map(|text| text.lines()) {
            let (device, score) = line.split_once(": ").unwrap_or(("", line));
            let Ok(score) = score.parse::<ExamScore>() else { continue };
            let device = match device {
                "" => format!("{}/{}", score.correct, score.answered),
                device => device.to_owned(),
            };
            if scores.of(&device).is_none_or(|known| known.answered < score.answered) {
                scores.set(device, score);
            }
        }
        scores
    }

    pub(crate) fn to_text(&self) -> String {
        self.0.iter().map(|(device, score)| format!("{device}: {score}\n")).collect()
    }

    fn of(&self, device: &str) -> Option<ExamScore> {
        self.0.iter().find(|(other, _)| other == device).map(|(_, score)| *score)
    }

    fn set(&mut self, device: String, score: ExamScore) {
        match self.0.binary_search_by(|(other, _)| other.cmp(&device)) {
            Ok(nth) => self.0[nth].1 = score,
            Err(nth) => self.0.insert(nth, (device, score)),
        }
    }

    /// Returns a device's own score. One that has not practiced starts at the question of the one that has most.
    fn own(&self, device: u64) -> ExamScore {
        let furthest = self.0.iter().map(|(_, score)| *score).max_by_key(|score| score.answered);
        let start = ExamScore { correct: 0, answered: 0, ..furthest.unwrap_or_default() };
        self.of(&device.to_string()).unwrap_or(start)
    }

    /// Returns the totals of all devices, at this device's question.
    pub(crate) fn total(&self, device: u64) -> ExamScore {
        let sum = |count: fn(&ExamScore) -> u64| {
            self.0.iter().map(|(_, score)| count(score)).fold(0, u64::saturating_add)
        };
        let (correct, answered) = (sum(|score| score.correct), sum(|score| score.answered));
        ExamScore { correct, answered, ..self.own(device) }
    }

    /// Turns a device to a question, and counts its `verdict` unless it already has one.
    pub(crate) fn record(&mut self, device: u64, number: u64, verdict: Option<bool>) {
        let own = self.own(device);
        let score = if own.number == number { own } else { own.at(number) };
        self.set(device.to_string(), verdict.map_or(score, |is_correct| score.after(is_correct)));
    }
}
