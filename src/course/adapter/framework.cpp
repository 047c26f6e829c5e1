// Stands in for the framework's Application.cpp, EmulNet.cpp and Log.cpp. It is compiled against the headers in the
// student's folder, with -fno-access-control, and with -DHAS_STORE if that folder has MP2Node.cpp.
#include <cstdarg>

#include "adapter.h"
// The student's macros must not reach the headers above.
#include "MP1Node.h"
#ifdef HAS_STORE
#include "MP2Node.h"
#endif

namespace orrery {
namespace {

struct StudentNode {
  Member *member;
  MP1Node *membership;
#ifdef HAS_STORE
  MP2Node *store;
#endif
};

Params *params;
Log *sharedLog;
EmulNet *networks[2];
std::map<int, StudentNode> nodes;

Layer getLayer(const EmulNet *network) { return network == networks[STORE] ? STORE : MEMBERSHIP; }

// The framework compares addresses as C strings, so all that follows the first zero byte may be garbage.
int toId(const Address *address) {
  int id = 0;
  for (int i = 0; i < 3 && address->addr[i] != 0; i++) id |= (unsigned char)address->addr[i] << 8 * i;
  return id;
}

std::string formatAddress(const Address *address) {
  std::string text;
  for (int i = 0; i < 4; i++) text += std::to_string((int)address->addr[i]) + (i < 3 ? "." : ":");
  short port;
  memcpy(&port, address->addr + 4, sizeof port);
  return text + std::to_string(port);
}

void logMember(Address *observer, const Address *member, const char *verb) {
  sharedLog->LOG(observer, "Node %s %s at time %d", formatAddress(member).c_str(), verb, params->globaltime);
}

}  // namespace

void setUp(char *confFile) {
  params = new Params();
  params->setparams(confFile);
  sharedLog = new Log(params);
  for (EmulNet *&network : networks) network = new EmulNet(params);
}

void setClock(int tick) { params->globaltime = tick; }

void createNode(int id) {
  Address *address = new Address();
  memcpy(address->addr, &id, sizeof id);
  StudentNode &node = nodes[id];
  node.member = new Member;
  node.membership = new MP1Node(node.member, params, networks[MEMBERSHIP], sharedLog, address);
#ifdef HAS_STORE
  node.store = new MP2Node(node.member, params, networks[STORE], sharedLog, address);
#endif
}

void startNode(int id) {
  static char unusedJoinAddress[32];
  nodes[id].membership->nodeStart(unusedJoinAddress, params->PORTNUM);
}

void playPhase(int id, Phase phase) {
  const StudentNode &node = nodes[id];
  if (node.member->bFailed) return;
  if (phase == MEMBERSHIP_RECEIVES) node.membership->recvLoop();
  if (phase == MEMBERSHIP_ACTS) node.membership->nodeLoop();
#ifdef HAS_STORE
  if (phase == STORE_RECEIVES && node.member->inited && node.member->inGroup) node.store->updateRing();
  if (phase == STORE_RECEIVES) node.store->recvLoop();
  if (phase == STORE_ACTS) node.store->checkMessages();
#endif
}

// A student may have replaced the list or the table. Overloads with `int` are preferred, where they compile.
template <class T>
auto copyMembers(T *member, std::vector<long> &rows, int) -> decltype(void(member->memberList[0].heartbeat + 0L)) {
  for (const auto &entry : member->memberList) rows.insert(rows.end(), {(long)entry.id, (long)entry.heartbeat});
}
template <class T>
void copyMembers(T *, std::vector<long> &, long) {}

std::vector<long> listMembers(int id) {
  std::vector<long> rows;
  copyMembers(nodes[id].member, rows, 0);
  return rows;
}

#ifdef HAS_STORE
template <class Map>
auto copyMap(const Map &map, Table *copy) -> decltype(void(Table::value_type{map.begin()->first, map.begin()->second}), 0L) {
  if (copy) copy->insert(map.begin(), map.end());
  return (long)map.size();
}
template <class T>
auto copyTable(T *node, Table *copy, int) -> decltype(copyMap(node->ht->hashTable, copy)) {
  return node->ht ? copyMap(node->ht->hashTable, copy) : 0;
}
template <class T>
auto copyTable(T *node, Table *copy, int) -> decltype(copyMap(node->ht, copy)) {
  return copyMap(node->ht, copy);
}
template <class T>
long copyTable(T *, Table *, long) {
  return 0;
}

long readTable(int id, Table *copy) { return copyTable(nodes[id].store, copy, 0); }

void request(int id, const std::string &kind, const std::string &key, const std::string &value) {
  MP2Node *store = nodes[id].store;
  if (kind == "create") store->clientCreate(key, value);
  if (kind == "read") store->clientRead(key);
  if (kind == "update") store->clientUpdate(key, value);
  if (kind == "delete") store->clientDelete(key);
}

std::vector<long> listReplicas(int id, const std::string &key) {
  std::vector<long> ids;
  for (auto &replica : nodes[id].store->findNodes(key)) ids.push_back(toId(replica.getAddress()));
  return ids;
}

template <class T>
auto copyRing(T *node, std::vector<long> &rows, int)
    -> decltype(void(toId(node->ring.begin()->getAddress()) + node->ring.begin()->getHashCode())) {
  for (auto &entry : node->ring) rows.insert(rows.end(), {(long)toId(entry.getAddress()), (long)entry.getHashCode()});
}
template <class T>
void copyRing(T *, std::vector<long> &, long) {}

std::vector<long> listRing(int id) {
  std::vector<long> rows;
  copyRing(nodes[id].store, rows, 0);
  return rows;
}

void logResult(Address *writer, bool isCoordinator, const char *result, int transaction, const std::string &rest) {
  sharedLog->LOG(writer, "%s: %s at time %d, transID=%d, key=%s", isCoordinator ? "coordinator" : "server", result,
                 params->globaltime, transaction, rest.c_str());
}
#else
long readTable(int, Table *) { return 0; }
void request(int, const std::string &, const std::string &, const std::string &) {}
std::vector<long> listReplicas(int, const std::string &) { return {}; }
std::vector<long> listRing(int) { return {}; }
#endif

}  // namespace orrery

EmulNet::EmulNet(Params *params) : par(params) {}
EmulNet::~EmulNet() {}

int EmulNet::ENsend(Address *, Address *receiver, char *bytes, int size) {
  // The framework draws a number for each message. Doing so too gives the student the same random numbers as there.
  rand();
  if (size < 0 || size + (int)sizeof(en_msg) >= par->MAX_MSG_SIZE) return 0;
  return orrery::sendPacket(orrery::getLayer(this), orrery::toId(receiver), std::string(bytes, size)) ? size : 0;
}

int EmulNet::ENsend(Address *sender, Address *receiver, std::string text) {
  return ENsend(sender, receiver, &text[0], (int)text.size());
}

int EmulNet::ENrecv(Address *, int (*deliver)(void *, char *, int), struct timeval *, int, void *context) {
  for (const std::string &bytes : orrery::takePackets(orrery::getLayer(this))) {
    // The student owns this copy. The spare zero ends it for code that reads it as a C string.
    char *copy = (char *)calloc(bytes.size() + 1, 1);
    bytes.copy(copy, bytes.size());
    deliver(context, copy, (int)bytes.size());
  }
  return 0;
}

Log::Log(Params *params) : par(params) {}
Log::~Log() {}

void Log::LOG(Address *writer, const char *pattern, ...) {
  static char text[1 << 15];
  va_list values;
  va_start(values, pattern);
  vsnprintf(text, sizeof text, pattern, values);
  va_end(values);
  if (strncmp(text, "#STATSLOG#", 10) == 0) return;
  orrery::writeLog(orrery::formatAddress(writer) + " [" + std::to_string(par->globaltime) + "] " + text);
}

void Log::logNodeAdd(Address *observer, Address *member) { orrery::logMember(observer, member, "joined"); }
void Log::logNodeRemove(Address *observer, Address *member) { orrery::logMember(observer, member, "removed"); }

#ifdef HAS_STORE
#define LOG_WITH_VALUE(method, result)                                                                \
  void Log::method(Address *writer, bool isCoordinator, int id, std::string key, std::string value) { \
    orrery::logResult(writer, isCoordinator, result, id, key.c_str() + (", value=" + value));         \
  }
#define LOG_WITHOUT_VALUE(method, result)                                          \
  void Log::method(Address *writer, bool isCoordinator, int id, std::string key) { \
    orrery::logResult(writer, isCoordinator, result, id, key);                     \
  }
LOG_WITH_VALUE(logCreateSuccess, "create success")
LOG_WITH_VALUE(logCreateFail, "create fail")
LOG_WITH_VALUE(logReadSuccess, "read success")
LOG_WITHOUT_VALUE(logReadFail, "read fail")
LOG_WITH_VALUE(logUpdateSuccess, "update success")
LOG_WITH_VALUE(logUpdateFail, "update fail")
LOG_WITHOUT_VALUE(logDeleteSuccess, "delete success")
LOG_WITHOUT_VALUE(logDeleteFail, "delete fail")
#endif
