//! The Members panel, which asks the leader for a membership change (§6 of the Raft paper).

use std::rc::Rc;

use app_state::{ClusterAction, UiAction};
use cluster::{Cluster, Command};
use raft::{LearnerChange, MAX_SERVERS, ServerId, ServerSet};
use text::{Key, key};
use yew::prelude::*;

use crate::status::notice::reason_to_disable;
use crate::ui::button::Button;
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
    let add = next.map(|next| {
        let new_members = cluster.members().union(ServerSet::from_iter([next]));
        let command = Command::ChangeMembers(new_members);
        let reason = check_command(&shared, cluster, &command);
        let name = shared.texts.with(key!("members-add"), &[("server", next.into())]);
        html! { <Button {name} {reason} onclick={shared.callback(ClusterAction::Execute(command))} /> }
    });
    let choice = |server: ServerId| {
        html! {
            <Button class="member-choice" name={server.to_string()}
                pressed={target.contains(server)}
                onclick={shared.callback(UiAction::ToggleMember(server))} />
        }
    };
    let learner = |(change, server): (LearnerChange, ServerId)| {
        let command = Command::ChangeLearner(change, server);
        let reason = check_command(&shared, cluster, &command);
        let name = shared.texts.with(learner_key(change), &[("server", server.into())]);
        html! { <Button {name} {reason} onclick={shared.callback(ClusterAction::Execute(command))} /> }
    };
    let learners = cluster.servers().iter().chain(next).flat_map(|it| learner_changes(cluster, it));
    let apply_rejection = check_command(&shared, cluster, &Command::ChangeMembers(*target));
    let servers = cluster.servers().iter().chain(next);
    html! {
        <>
            <p>{ describe_configuration(&shared, cluster) }</p>
            <div class="panel-row">
                { add.unwrap_or_else(|| html! { <p>{ cluster_full(&shared) }</p> }) }
            </div>
            <p id="members-help">{ shared.text(key!("members-help")) }</p>
            <div class="panel-row" role="group" aria-labelledby="members-help">
                { for servers.map(choice) }
            </div>
            <div class="panel-row">
                <Button class="main" name={shared.text(key!("members-apply"))} reason={apply_rejection.clone()}
                    onclick={shared.callback(ClusterAction::ChangeMembers)} />
            </div>
            if let Some(apply_rejection) = apply_rejection {
                <p class="panel-reason">{ apply_rejection }</p>
            }
            <p id="learners-help">{ shared.text(key!("learners-help")) }</p>
            <div class="panel-row" role="group" aria-labelledby="learners-help">
                { for learners.map(learner) }
            </div>
        </>
    }
}

/// Returns the learner changes to offer for a server. A voter can be demoted, a learner can be
/// promoted or removed, and any other server can be added as a learner.
fn learner_changes(cluster: &Cluster, server: ServerId) -> Vec<(LearnerChange, ServerId)> {
    let changes: &[LearnerChange] = if cluster.members().contains(server) {
        &[LearnerChange::Demote]
    } else if cluster.configuration().learners().contains(server) {
        &[LearnerChange::Promote, LearnerChange::Remove]
    } else {
        &[LearnerChange::Add]
    };
    changes.iter().map(|&change| (change, server)).collect()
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
pub(super) fn describe_configuration(shared: &Shared, cluster: &Cluster) -> String {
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
