// What passes between bridge.cpp, which knows Orrery, and framework.cpp, which knows the student's headers.
#pragma once
#include <map>
#include <string>
#include <vector>

namespace orrery {

// The framework has one network for each assignment.
enum Layer { MEMBERSHIP, STORE };

// In each tick, all nodes finish one phase before any begins the next.
enum Phase { MEMBERSHIP_RECEIVES, MEMBERSHIP_ACTS, STORE_RECEIVES, STORE_ACTS };

using Table = std::map<std::string, std::string>;

// framework.cpp. Nodes count from 1.
void setUp(char *confFile);
void setClock(int tick);
void createNode(int id);
void startNode(int id);
void playPhase(int id, Phase phase);
void request(int id, const std::string &kind, const std::string &key, const std::string &value);
std::vector<long> listReplicas(int id, const std::string &key);
// Returns the ID and the heartbeat of each entry of the node's own list.
std::vector<long> listMembers(int id);
// Returns the ID and the position of each entry of the node's ring.
std::vector<long> listRing(int id);
// Returns the number of keys, and copies the entries unless `copy` is null. A table that is not found has no keys.
long readTable(int id, Table *copy);

// bridge.cpp. `sendPacket` returns false if the network is full.
bool sendPacket(Layer layer, int to, const std::string &bytes);
std::vector<std::string> takePackets(Layer layer);
void writeLog(const std::string &line);

// guard.cpp calls this before it reports a crash, unless it is null.
extern void (*beforeCrash)();

}  // namespace orrery
