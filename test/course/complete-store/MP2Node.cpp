#include "MP2Node.h"

using std::string;
using std::to_string;

namespace {

const int RING_SIZE = 512, REPLICAS = 3, QUORUM = 2, TIMEOUT_TICKS = 10;
// The transaction of a copy that stabilization sends.
const int REPAIR = -1;

std::map<int, HashTable *> tablesOfAllNodes;

bool has(Bug bug) {
  static const int seed = atoi(getenv("ORRERY_SEED"));
  return seed == bug;
}

// Each standard library has its own std::hash.
size_t getPosition(const string &key) {
  size_t position = 0;
  for (const char letter : key) position = (position * 31 + letter) % RING_SIZE;
  return position;
}

std::vector<string> split(const string &message) {
  std::vector<string> fields;
  size_t start = 0;
  for (size_t end; (end = message.find("::", start)) != string::npos; start = end + 2)
    fields.push_back(message.substr(start, end - start));
  fields.push_back(message.substr(start));
  return fields;
}

}  // namespace

MP2Node::MP2Node(Member *member, Params *params, EmulNet *network, Log *log, Address *)
    : member(member), params(params), network(network), log(log) {
  tablesOfAllNodes[member->addr.addr[0]] = ht;
  for (int id = 1; id <= params->EN_GPSZ; id++) {
    Address other(id);
    if (has(LOGS_ALL_JOINS)) log->logNodeAdd(&member->addr, &other);
    if (has(LISTS_ALL_MEMBERS)) member->memberList.push_back({id, 0});
  }
}

void MP2Node::updateRing() {
  std::map<size_t, int> idsByPosition;
  for (const MemberListEntry &entry : member->memberList)
    if (entry.id != member->addr.addr[0] || !has(RING_LACKS_ITSELF)) idsByPosition[entry.id * 197 % RING_SIZE] = entry.id;
  const size_t oldSize = ring.size();
  ring.clear();
  for (const auto &entry : idsByPosition) ring.push_back({Address(entry.second), entry.first});
  if (ring.size() != oldSize && !has(NO_STABILIZATION)) stabilizationProtocol();
}

std::vector<Node> MP2Node::findNodes(string key) {
  size_t first = 0;
  while (first < ring.size() && ring[first].position < getPosition(key)) first++;
  std::vector<Node> replicas;
  for (int rank = 0; rank < REPLICAS && ring.size() >= REPLICAS; rank++) replicas.push_back(ring[(first + rank) % ring.size()]);
  return replicas;
}

void MP2Node::stabilizationProtocol() {
  for (const auto &entry : ht->hashTable)
    for (Node &replica : findNodes(entry.first)) send(replica.getAddress(), REPAIR, CREATE, entry.first + "::" + entry.second);
}

// The format is that of the course's `Message`.
void MP2Node::send(Address *to, int id, Kind kind, const string &fields) {
  const string sender = to_string(member->addr.addr[0]) + ":0";
  network->ENsend(&member->addr, to, to_string(id) + "::" + sender + "::" + to_string(kind) + "::" + fields);
}

void MP2Node::begin(Kind kind, const string &key, const string &value) {
  const int id = transactionCount++;
  transactions[id] = {kind, key, value, params->globaltime, 0, 0};
  for (Node &replica : findNodes(key)) {
    if (has(WRITES_INTO_OTHER_NODES)) tablesOfAllNodes[replica.address.addr[0]]->hashTable[key] = value;
    send(replica.getAddress(), id, kind, key + "::" + value);
    if (has(ASKS_ONE_REPLICA) && kind == UPDATE) return;
  }
}

void MP2Node::checkMessages() {
  if (has(PRINTS) && member->addr.addr[0] == 3 && params->globaltime == 120) {
    printf("first\nsecond, at %p\n", (void *)this);
    fprintf(stderr, "@done\n");
    printf("unfinished");
  }
  if (has(PRINTS_TOO_MUCH) && member->addr.addr[0] == 3 && params->globaltime == 120) printf("%*s", 20 << 20, "");
  for (const string &message : inbox) {
    const std::vector<string> fields = split(message);
    const int id = stoi(fields[0]);
    const Kind kind = (Kind)stoi(fields[2]);
    Address sender(stoi(fields[1]));
    if (kind == REPLY) countVote(id, fields[3] == "1", "");
    else if (kind == READ_REPLY) countVote(id, fields[3] != "", fields[3]);
    else serve(&sender, id, kind, fields[3], fields[4]);
  }
  inbox.clear();
  while (!has(NO_TIMEOUT) && !transactions.empty() && params->globaltime - transactions.begin()->second.startTick > TIMEOUT_TICKS)
    decide(transactions.begin()->first, false);
}

void MP2Node::serve(Address *coordinator, int id, Kind kind, const string &key, string value) {
  std::map<string, string> &table = ht->hashTable;
  if (id == REPAIR) {
    if (table.emplace(key, value).second && has(REPAIR_IS_LOGGED)) log->logUpdateSuccess(&member->addr, false, id, key, value);
    return;
  }
  const bool succeeds = kind == CREATE || table.count(key) || (kind == DELETE && has(DELETE_ALWAYS_SUCCEEDS));
  if (succeeds && kind == READ) value = table[key];
  else if (kind == DELETE) table.erase(key);
  else if (succeeds) table[key] = value;
  logResult(has(LOGS_AS_SENDER) ? coordinator : &member->addr, false, id, {kind, key, value}, succeeds);
  if (kind == READ) send(coordinator, id, READ_REPLY, value);
  else send(coordinator, id, REPLY, succeeds ? "1" : "0");
}

void MP2Node::countVote(int id, bool succeeds, const string &value) {
  if (!transactions.count(id)) return;
  Transaction &transaction = transactions[id];
  if (succeeds && (transaction.kind == READ || has(LOGS_VALUE_OF_REPLY))) transaction.value = value;
  const int votes = ++(succeeds ? transaction.successes : transaction.failures);
  if (votes < (has(QUORUM_OF_ONE) ? 1 : QUORUM)) return;
  if (has(DECIDES_TWICE) && votes < REPLICAS) logResult(&member->addr, true, id, transaction, succeeds);
  else decide(id, succeeds);
}

void MP2Node::decide(int id, bool succeeds) {
  if (has(FORGETS_BEFORE_LOGGING) && !succeeds) transactions[id].key.clear();
  logResult(&member->addr, true, id, transactions[id], succeeds);
  transactions.erase(id);
}

void MP2Node::logResult(Address *writer, bool isCoordinator, int id, const Transaction &transaction, bool succeeds) {
  const string &key = transaction.key, &value = transaction.value;
  const Kind kind = transaction.kind;
  if (kind == CREATE) (log->*(succeeds ? &Log::logCreateSuccess : &Log::logCreateFail))(writer, isCoordinator, id, key, value);
  if (kind == UPDATE) (log->*(succeeds ? &Log::logUpdateSuccess : &Log::logUpdateFail))(writer, isCoordinator, id, key, value);
  if (kind == DELETE) (log->*(succeeds ? &Log::logDeleteSuccess : &Log::logDeleteFail))(writer, isCoordinator, id, key);
  if (kind == READ && succeeds) log->logReadSuccess(writer, isCoordinator, id, key, value);
  if (kind == READ && !succeeds) log->logReadFail(writer, isCoordinator, id, key);
}
