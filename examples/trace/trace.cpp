// Lets your Raft tell what it does, for `raft-workshop check`: docs/trace-format.md says where to call it.

#include <chrono>
#include <iostream>
#include <optional>
#include <sstream>
#include <string>
#include <vector>

struct Entry {
    long term;
};

/// Stands for yours.
struct Server {
    int id;
    std::string role;
    long current_term;
    std::optional<int> voted_for;
    std::vector<Entry> log;
    long commit_index;
    std::vector<int> members = {1, 2, 3};

    /// Writes one line about the server, right after a step, while it holds its lock. `more` is what the event has
    /// besides the state, as JSON: `,"from":2,"message":{…}`.
    void tell(const std::string& event, const std::string& more = "") const {
        std::ostringstream line;
        std::chrono::duration<double> time = std::chrono::system_clock::now().time_since_epoch();
        line << R"({"time":)" << std::to_string(time.count());
        line << R"(,"server":)" << id << R"(,"event":")" << event << R"(","term":)" << current_term;
        line << R"(,"role":")" << role << R"(","votedFor":)";
        line << (voted_for ? std::to_string(*voted_for) : "null") << R"(,"log":[)";
        for (size_t index = 0; index < log.size(); index++) {
            line << (index ? "," : "") << log[index].term;
        }
        line << R"(],"commit":)" << commit_index << R"(,"members":[)";
        for (size_t index = 0; index < members.size(); index++) {
            line << (index ? "," : "") << members[index];
        }
        line << "]" << more << "}\n";
        std::cout << line.str() << std::flush;
    }
};

int main() {
    Server one{1, "candidate", 1, 1, {}, 0}, two{2, "follower", 1, 1, {}, 0};
    one.tell("candidate");
    const std::string call = R"({"type":"RequestVote","term":1,"lastLogIndex":0,"lastLogTerm":0})";
    two.tell("receive", R"(,"from":1,"message":)" + call);
    const std::string granted = R"({"type":"RequestVoteReply","term":1,"voteGranted":true})";
    one.tell("receive", R"(,"from":2,"message":)" + granted);
    one.role = "leader";
    one.tell("leader");
}
