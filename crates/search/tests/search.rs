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
    pub fn sound_model() -> Model {
        Model::for_rules(BrokenRules::default(), DEFAULT_SERVERS)
    }

    /// Runs a search to its end.
    pub fn outcome_of(model: Model) -> Outcome {
        let mut search = Search::new(model).expect("the model is sound");
        search.advance(u64::MAX).expect("without an end to the budget there is an outcome").clone()
    }

    /// Returns the counterexample, and panics if there is none.
    pub fn found(model: Model) -> FoundSchedule {
        match outcome_of(model) {
            Outcome::Found(found) => *found,
            other => panic!("{}", other.tell(&model, &SearchGoal::default())),
        }
    }
}
