"""Lets your Raft tell what it does, for `raft-workshop check`: docs/trace-format.md says where to call it."""

import json
import time


def tell(event, server, **more):
    """One line about a server, right after a step, while it holds its lock."""
    line = {
        "time": time.time(),
        "server": server.id,
        "event": event,
        "term": server.current_term,
        "role": server.role,
        "votedFor": server.voted_for,
        "log": [entry["term"] for entry in server.log],
        "commit": server.commit_index,
        "members": server.members,
    }
    print(json.dumps(line | more), flush=True)


class Server:
    """Stands for yours."""

    def __init__(self, id):
        self.id, self.role, self.members = id, "follower", [1, 2, 3]
        self.current_term, self.voted_for, self.log, self.commit_index = 0, None, [], 0


if __name__ == "__main__":
    one, two = Server(1), Server(2)
    one.role, one.current_term, one.voted_for = "candidate", 1, 1
    tell("candidate", one)
    two.current_term, two.voted_for = 1, 1
    call = {"type": "RequestVote", "term": 1, "lastLogIndex": 0, "lastLogTerm": 0}
    tell("receive", two, **{"from": 1}, message=call)
    tell("receive", one, **{"from": 2}, message={"type": "RequestVoteReply", "term": 1, "voteGranted": True})
    one.role = "leader"
    tell("leader", one)
