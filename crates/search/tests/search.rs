//! Tests of the model checker: each disabled rule, correct Raft, goals and limits.

mod search {
    mod challenges;
    mod correct_raft;
    mod from_cluster;
    mod full_simulation;
    mod goals;
    mod leases;
    mod limits;
    mod rules;
    mod shortest;

    use raft::{BreakableRule, BrokenRules};
    use search::{DEFAULT_SERVERS, FoundSchedule, Model, Outcome, Search, SearchGoal, servers_for};

    /// Returns the model in which only this rule is disabled.
    pub fn model_of(rule: BreakableRule) -> Model {
        model_with(rule, servers_for([rule].into_iter().collect()))
    }

    /// Returns the model of this size in which only this rule is disabled.
    pub fn model_with(rule: BreakableRule, servers: usize) -> Model {
        Model::for_rules([rule].into_iter().collect(), servers)
    }

    /// Returns the model with every rule enabled.
    pub fn correct_model() -> Model {
        Model::for_rules(BrokenRules::default(), DEFAULT_SERVERS)
    }

    /// Runs a search to its end.
    pub fn outcome_of(model: Model) -> Outcome {
        let mut search = Search::new(model).expect("the model is valid");
        search.advance(u64::MAX).expect("an unlimited budget gives an outcome").clone()
    }

    /// Returns the first line of an outcome's description, without the statistics, which change
    /// with the engine. Checks that the description ends with the model's omissions.
    pub fn summary(outcome: &Outcome, model: &Model, goal: &SearchGoal) -> String {
        let (Outcome::Exhausted(progress) | Outcome::GaveUp(_, progress)) = outcome else {
            panic!("{outcome:?}")
        };
        let report = outcome.describe(model, goal).replace(&progress.to_string(), "[statistics]");
        let (summary, omissions) = report.split_once('\n').expect("the report has two lines");
        assert_eq!(omissions, model.omissions_sentence().to_string());
        summary.to_owned()
    }

    /// Returns the counterexample, and panics if there is none.
    pub fn found(model: Model) -> FoundSchedule {
        match outcome_of(model) {
            Outcome::Found(found) => *found,
            other => panic!("{}", other.describe(&model, &SearchGoal::default())),
        }
    }
}
