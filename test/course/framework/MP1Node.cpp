#include "MP1Node.h"

// A heartbeat is the tick in which its node has sent it.
const int REMOVE_TICKS = 40, GOSSIP_TICKS = 5;

void MP1Node::nodeStart(char *, short) {
  member->inited = member->inGroup = true;
  member->memberList.push_back({member->addr.addr[0], 0});
  log->logGreeting(&member->addr);
  // This node has not started yet.
  Address last(params->EN_GPSZ);
  if (member->addr.addr[0] == 1) network->ENsend(&member->addr, &last, "1 0");
}

void MP1Node::merge(int id, long heartbeat) {
  for (MemberListEntry &entry : member->memberList)
    if (entry.id == id) {
      if (heartbeat > entry.heartbeat) entry.heartbeat = heartbeat;
      return;
    }
  if (params->globaltime - heartbeat > REMOVE_TICKS / 2) return;
  member->memberList.push_back({id, heartbeat});
  Address address(id);
  log->logNodeAdd(&member->addr, &address);
}

void MP1Node::nodeLoop() {
  const int now = params->globaltime;
  makeMistake(member->addr.addr[0], now);
  for (std::string &message : inbox)
    for (char *at = &message[0]; *at;) {
      const int id = (int)strtol(at, &at, 10);
      merge(id, strtol(at, &at, 10));
    }
  inbox.clear();
  std::vector<MemberListEntry> &list = member->memberList;
  list[0].heartbeat = now;
  for (size_t index = list.size(); index-- > 0;) {
    if (now - list[index].heartbeat <= REMOVE_TICKS) continue;
    Address address(list[index].id);
    log->logNodeRemove(&member->addr, &address);
    list.erase(list.begin() + index);
  }
  if (now % GOSSIP_TICKS != 0) return;
  std::string gossip;
  for (const MemberListEntry &entry : list) gossip += " " + std::to_string(entry.id) + " " + std::to_string(entry.heartbeat);
  for (const MemberListEntry &entry : list) {
    Address address(&entry == &list[0] ? 1 : entry.id);
    network->ENsend(&member->addr, &address, gossip);
  }
}
