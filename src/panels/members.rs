//! The Members panel, which asks the leader for a membership change (§6 of the Raft paper).

use std::rc::Rc;

use app_state::{ClusterAction, UiAction};
use cluster::{Cluster, Command};
use raft::{LearnerChange, MAX_SERVERS, ServerId, ServerSet};
use text::{Key, key};
use yew::prelude::*;

use super::group::group;
use crate::status::notice::reason_to_disable;
use crate::ui::button::Button;
use crate::ui::names::command_action;
use crate::ui::shared::{Shared, use_shared};

/// Properties of [`MembersForm`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct MembersProps {
    /// The cluster.
    pub(super) cluster: Rc<Cluster>,
    /// The proposed membership.
    pub(super) target: ServerSet,
}

/// Renders the current members, a button that adds a server, and the controls for proposing a new
/// membership and for managing learners.
#[component]
pub(super) fn MembersForm(props: &MembersProps) -> Html {
    let shared = use_shared();
    let MembersProps { cluster, target } = props;
    let next = ServerId::new(cluster.nodes().len() + 1);
    let addition = |next: ServerId| Command::ChangeMembers(cluster.members().with(next));
    let add_reason = next.and_then(|next| check_command(&shared, cluster, &addition(next)));
    let add = |next: ServerId| {
        let command = addition(next);
        let name = shared.texts.with(key!("members-add"), &[("server", next.into())]);
        html! {
            <>
                <Button {name} reason={add_reason.clone()} action={command_action(command.clone())}
                    onclick={shared.callback(ClusterAction::Execute(command))} />
                { learner_button(&shared, cluster, (LearnerChange::Add, next), None) }
                if let Some(reason) = add_reason.clone() { <p class="panel-reason">{ reason }</p> }
            </>
        }
    };
    let choice = |server: ServerId| {
        html! {
            <Button name={server.to_string()} action={format!("member-{server}")}
                pressed={target.contains(server)}
                onclick={shared.callback(UiAction::ToggleMember(server))} />
        }
    };
    // New servers are numbered in order, so selecting one offers the next.
    let last = cluster.servers().union(*target).iter().next_back();
    let count = last.map_or(0, |last| last.slot() + 1);
    let offered = ServerSet::first(MAX_SERVERS.min(count + 1));
    let reason = check_command(&shared, cluster, &Command::ChangeMembers(*target));
    let is_reason_shown = reason == add_reason;
    let voters = html! {
        <>
            <div class="segmented">{ for offered.iter().map(choice) }</div>
            <Button class="main" name={shared.text(key!("members-apply"))} reason={reason.clone()}
                action="apply-members" onclick={shared.callback(ClusterAction::ChangeMembers)} />
            if let Some(reason) = reason.filter(|_| !is_reason_shown) { <p class="panel-reason">{ reason }</p> }
        </>
    };
    html! {
        <>
            <p>{ describe_configuration(&shared, cluster) }</p>
            { group(&shared, key!("members-new"), next.map_or_else(|| html! { <p>{ cluster_full(&shared) }</p> }, add)) }
            { group(&shared, key!("members-voters"), voters) }
            { learner_groups(&shared, cluster) }
            <p class="panel-reason">{ shared.text(key!("learners-help")) }</p>
        </>
    }
}

/// Renders each change of a learner, with a button for every server that it applies to.
fn learner_groups(shared: &Shared, cluster: &Cluster) -> Html {
    let (voters, learners) = (cluster.members(), cluster.configuration().learners());
    let learners = learners.difference(voters);
    let others = cluster.servers().difference(voters.union(learners));
    let rows = [
        (key!("learners-promote"), LearnerChange::Promote, learners),
        (key!("learners-remove"), LearnerChange::Remove, learners),
        (key!("learners-demote"), LearnerChange::Demote, voters),
        (key!("learners-add"), LearnerChange::Add, others),
    ];
    let row = |(label, change, servers): (Key, LearnerChange, ServerSet)| {
        let button = |it: ServerId| {
            learner_button(shared, cluster, (change, it), Some(it.to_string().into()))
        };
        (!servers.is_empty()).then(|| group(shared, label, servers.iter().map(button).collect()))
    };
    rows.into_iter().map(|it| row(it).unwrap_or_default()).collect()
}

fn learner_button(
    shared: &Shared,
    cluster: &Cluster,
    (change, server): (LearnerChange, ServerId),
    short: Option<AttrValue>,
) -> Html {
    let command = Command::ChangeLearner(change, server);
    let reason = check_command(shared, cluster, &command);
    let name = shared.texts.with(learner_key(change), &[("server", server.into())]);
    html! {
        <Button {name} {short} {reason} action={command_action(command.clone())}
            onclick={shared.callback(ClusterAction::Execute(command))} />
    }
}

fn learner_key(change: LearnerChange) -> Key {
    match change {
        LearnerChange::Add => key!("learner-add"),
        LearnerChange::Remove => key!("learner-remove"),
        LearnerChange::Promote => key!("learner-promote"),
        LearnerChange::Demote => key!("learner-demote"),
    }
}

fn cluster_full(shared: &Shared) -> String {
    shared.texts.with(key!("members-cluster-full"), &[("most", MAX_SERVERS.into())])
}

/// Describes the current configuration, or both the old and the new one during joint consensus.
fn describe_configuration(shared: &Shared, cluster: &Cluster) -> String {
    let configuration = cluster.configuration();
    let args = [
        ("old", configuration.old().to_string().into()),
        ("new", configuration.new_members().unwrap_or_default().to_string().into()),
    ];
    let key =
        if configuration.is_joint() { key!("members-joint") } else { key!("members-present") };
    shared.texts.with(key, &args)
}

/// Returns the reason why the cluster would reject the command, or `None` if the command is
/// allowed.
pub(super) fn check_command(
    shared: &Shared,
    cluster: &Cluster,
    command: &Command,
) -> Option<AttrValue> {
    reason_to_disable(&shared.texts, cluster, &ClusterAction::Execute(command.clone()))
}
