// Lets your Raft tell what it does, for `raft-workshop check`: docs/trace-format.md says where to call it.

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Stands for yours. */
class Server {
    final int id;
    final List<Integer> members = List.of(1, 2, 3);
    String role = "follower";
    long currentTerm, commitIndex;
    Integer votedFor; // null for nobody
    final List<Entry> log = new ArrayList<>();

    record Entry(long term) {}

    Server(int id) {
        this.id = id;
    }

    /**
     * Writes one line about the server, right after a step, while it holds its lock. `more` is what the event has
     * besides the state, as JSON: `,"from":2,"message":{…}`.
     */
    void tell(String event, String more) {
        List<Long> terms = log.stream().map(Entry::term).toList();
        System.out.println(String.format(
            "{\"time\":\"%s\",\"server\":%d,\"event\":\"%s\",\"term\":%d,\"role\":\"%s\",\"votedFor\":%d,\"log\":%s,\"commit\":%d,\"members\":%s%s}",
            Instant.now(), id, event, currentTerm, role, votedFor, terms, commitIndex, members, more));
    }

    public static void main(String[] arguments) {
        Server one = new Server(1), two = new Server(2);
        one.role = "candidate";
        one.currentTerm = two.currentTerm = 1;
        one.votedFor = two.votedFor = 1;
        one.tell("candidate", "");
        String call = "{\"type\":\"RequestVote\",\"term\":1,\"lastLogIndex\":0,\"lastLogTerm\":0}";
        two.tell("receive", ",\"from\":1,\"message\":" + call);
        String granted = "{\"type\":\"RequestVoteReply\",\"term\":1,\"voteGranted\":true}";
        one.tell("receive", ",\"from\":2,\"message\":" + granted);
        one.role = "leader";
        one.tell("leader", "");
    }
}
