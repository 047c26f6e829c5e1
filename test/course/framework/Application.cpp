// Plays the membership testcases and, with MP2Node.h, the testcase CREATE.
#include <ctime>

#include "MP1Node.h"
#if __has_include("MP2Node.h")
#include "MP2Node.h"
#define HAS_STORE
#endif

int main(int, char **arguments) {
  Params params;
  params.setparams(arguments[1]);
  Log log(&params);
  EmulNet gossip(&params), requests(&params);
  const int count = params.EN_GPSZ;
  std::vector<Member> members(count);
  std::vector<MP1Node> nodes;
  for (int i = 0; i < count; i++) {
    Address address(i + 1);
    nodes.emplace_back(&members[i], &params, &gossip, &log, &address);
    log.LOG(&address, "APP");
  }
#ifdef HAS_STORE
  std::vector<MP2Node> stores;
  for (Member &member : members) stores.emplace_back(&member, &params, &requests, &log, &member.addr);
#endif
  srand((unsigned)time(nullptr));
  for (int &now = params.globaltime; now < 700; now++) {
    for (int i = 0; i < count; i++)
      if (now > i / 4 && !members[i].bFailed) nodes[i].recvLoop();
    for (int i = count; i-- > 0;)
      if (now == i / 4) nodes[i].nodeStart(nullptr, 0);
      else if (now > i / 4 && !members[i].bFailed) nodes[i].nodeLoop();
#ifdef HAS_STORE
    for (MP2Node &store : stores) store.recvLoop();
    for (int i = count; i-- > 0;) stores[i].checkMessages();
    for (int i = 0; now == 100 && i < 100; i++) {
      const std::string key = "key" + std::to_string(i);
      log.LOG(&members[i % count].addr, "CREATE OPERATION KEY: %s VALUE: v at time: 100", key.c_str());
      stores[i % count].clientCreate(key, "v");
    }
#else
    const int failures = params.SINGLE_FAILURE ? 1 : count / 2;
    for (int i = 1; now == 100 && i <= failures; i++) {
      log.LOG(&members[i].addr, "Node failed at time=100");
      members[i].bFailed = true;
    }
#endif
  }
}
