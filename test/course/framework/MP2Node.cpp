#include "MP2Node.h"

std::vector<Node> MP2Node::findNodes(std::string key) {
  const size_t first = std::hash<std::string>()(key) % params->EN_GPSZ;
  std::vector<Node> replicas;
  for (int rank = 0; rank < 3; rank++) replicas.push_back({Address((first + rank) % params->EN_GPSZ + 1)});
  return replicas;
}

// Each coordinator numbers its own transactions, so their numbers collide.
void MP2Node::clientCreate(std::string key, std::string value) {
  const std::string fields = std::to_string(member->addr.addr[0]) + " " + std::to_string(transactionCount++);
  for (Node &replica : findNodes(key))
    network->ENsend(&member->addr, replica.getAddress(), "C" + fields + " " + key + " " + value);
}

void MP2Node::checkMessages() {
  for (const std::string &message : inbox) {
    char kind, key[32], value[32];
    int coordinator, id;
    sscanf(message.c_str(), "%c%d %d %31s %31s", &kind, &coordinator, &id, key, value);
    if (kind == 'R') {
      if (++votes[id] == 2) log->logCreateSuccess(&member->addr, true, id, key, value);
      continue;
    }
    const bool forgets = chooseStorage() == 2 || (chooseStorage() == 1 && member->addr.addr[0] == 3);
    if (!forgets) ht->hashTable[key] = value + (":" + std::to_string(params->globaltime));
    log->logCreateSuccess(&member->addr, false, id, key, value);
    Address address(coordinator);
    network->ENsend(&member->addr, &address, "R" + message.substr(1));
  }
  inbox.clear();
}
