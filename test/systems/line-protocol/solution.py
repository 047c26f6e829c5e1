"""A solution of docs/guide/own-node.md in Python, with all its lessons. It has the design of the reference node."""

import orrery

settings = {"gossipFanout": 3, "removeAfterTicks": 16, "readQuorum": 2, "writeQuorum": 2}
INTRODUCER = 1
RESEND_TICKS = 3
TIMEOUT_TICKS = 24
STABILIZE_TICKS = 20


class Store:
    def __init__(self, node):
        self.node = node
        self.entries = {}
        self.heartbeats = {self.node.id: self.node.now()}  # A removed member keeps its row here.
        self.heard = {self.node.id: self.node.now()}  # The tick of each member's last news.
        self.ring = [(self.node.hash_node(self.node.id), self.node.id)]
        self.votes, self.pending, self.confirmed, self.count = {}, {}, {}, 0
        self.node.set_timer("tick", 1)

    def elapsed(self, timer):
        self.node.set_timer("tick", 1)
        self.gossip()
        for request, pending in sorted(self.pending.items()):
            age = self.node.now() - pending["began"]
            if age >= TIMEOUT_TICKS:
                self.finish(request)
            elif age > 0 and age % RESEND_TICKS == 0:
                self.ask(pending)
        if self.node.now() % STABILIZE_TICKS == 0:
            self.stabilize()

    def received(self, sender, message):
        getattr(self, "on_" + message["kind"])(sender, message)

    def records(self):
        return self.entries

    def state(self):
        return {"members": sorted(self.heard)}

    # Membership

    def gossip(self):
        self.heartbeats[self.node.id] = self.heard[self.node.id] = self.node.now()
        for member, tick in sorted(self.heard.items()):
            if self.node.now() - tick >= settings["removeAfterTicks"]:
                del self.heard[member]
                self.node.removed(member)
                self.rebuild()
        members = sorted(self.heard)
        message = {"heartbeats": [[m, self.heartbeats[m]] for m in members], "kind": "gossip"}
        peers = [m for m in members if m != self.node.id]
        absent = sorted({INTRODUCER, *self.heartbeats} - self.heard.keys())
        for candidates, count in (peers, settings["gossipFanout"]), (absent, 1):
            for _ in range(min(count, len(candidates))):
                self.node.send(candidates.pop(self.node.random(len(candidates))), message)

    def on_gossip(self, sender, message):
        for member, heartbeat in message["heartbeats"]:
            if heartbeat <= self.heartbeats.get(member, -1):
                continue
            is_new = member not in self.heard
            self.heartbeats[member], self.heard[member] = heartbeat, self.node.now()
            if is_new:
                self.node.joined(member)
                self.rebuild()

    # Ring

    def rebuild(self):
        self.ring = sorted((self.node.hash_node(m), m) for m in self.heard)

    def replicas(self, key):
        start = self.node.hash_key(key)
        return ([m for at, m in self.ring if at >= start] + [m for at, m in self.ring if at < start])[:3]

    # Replica

    def store(self, key, entry):
        if key not in self.entries or self.entries[key]["version"] < entry["version"]:
            self.entries[key] = entry
            self.confirmed.pop(key, None)

    def on_request(self, sender, message):
        request, operation = message["request"], message["operation"]
        if request not in self.votes:
            kind, held = operation["kind"], self.entries.get(operation["key"])
            exists = held is not None and held["value"] is not None
            is_applied = held is not None and held["version"] == message["version"]
            success = is_applied or kind == "put" or exists != (kind == "create")
            if success and kind != "read":
                self.store(operation["key"], {"value": operation.get("value"), "version": message["version"]})
            self.node.served(request, success, held and held["value"])
            self.votes[request] = {"entry": held, "kind": "vote", "request": request, "success": success}
        self.node.send(sender, self.votes[request])

    # Coordinator

    def requested(self, request, operation):
        replicas = self.replicas(operation["key"])
        if len(replicas) < 2:
            return self.node.reply(request, {"kind": "failed", "reason": "unavailable"})
        self.count += 1
        message = {
            "kind": "request",
            "operation": operation,
            "request": request,
            "version": [self.node.now(), self.node.id, self.count],
        }
        self.pending[request] = {"message": message, "began": self.node.now(), "replicas": replicas, "votes": {}}
        self.ask(self.pending[request])

    def ask(self, pending):
        for replica in pending["replicas"]:
            if replica not in pending["votes"]:
                self.node.send(replica, pending["message"])

    def on_vote(self, sender, vote):
        pending = self.pending.get(vote["request"])
        if pending is not None:
            pending["votes"][sender] = vote
            if self.has_quorum(pending) or len(pending["votes"]) == len(pending["replicas"]):
                self.finish(vote["request"])

    def has_quorum(self, pending):
        votes = pending["votes"].values()
        if pending["message"]["operation"]["kind"] == "read":
            return sum(vote["entry"] is not None for vote in votes) >= settings["readQuorum"]
        return sum(vote["success"] for vote in votes) >= settings["writeQuorum"]

    def finish(self, request):
        pending = self.pending.pop(request)
        operation, votes = pending["message"]["operation"], pending["votes"].values()
        if operation["kind"] == "read":
            newest = max((v["entry"] for v in votes if v["entry"]), key=lambda e: e["version"], default={})
            if len(votes) < settings["readQuorum"]:
                self.node.reply(request, {"kind": "failed", "reason": "unavailable"})
            elif newest.get("value") is None:
                self.node.reply(request, {"kind": "failed", "reason": "not-found"})
            else:
                self.node.reply(request, {"kind": "ok", "value": newest["value"]})
        elif self.has_quorum(pending):
            self.node.reply(request, {"kind": "ok", "value": operation.get("value")})
        elif len(votes) < len(pending["replicas"]):
            self.node.reply(request, {"kind": "unknown", "reason": "timeout"})
        elif any(vote["success"] for vote in votes):
            self.node.reply(request, {"kind": "unknown", "reason": "partial-write"})
        else:
            self.node.reply(
                request, {"kind": "failed", "reason": "exists" if operation["kind"] == "create" else "not-found"}
            )

    # Stabilization

    def stabilize(self):
        batches = {}
        self.confirmed = {key: set() for key in self.entries}
        for key, entry in sorted(self.entries.items()):
            for target in self.replicas(key):
                batches.setdefault(target, []).append([key, entry])
        for target, entries in sorted(batches.items()):
            self.node.send(target, {"entries": entries, "kind": "copy"})

    def on_copy(self, sender, message):
        own = [(key, entry) for key, entry in message["entries"] if self.node.id in self.replicas(key)]
        for key, entry in own:
            self.store(key, entry)
        self.node.send(sender, {"kind": "copied", "versions": [[key, entry["version"]] for key, entry in own]})

    def on_copied(self, sender, message):
        for key, version in message["versions"]:
            if key not in self.confirmed or self.entries[key]["version"] != version:
                continue
            self.confirmed[key].add(sender)
            replicas = self.replicas(key)
            if self.node.id not in replicas and self.confirmed[key].issuperset(replicas):
                del self.entries[key], self.confirmed[key]


orrery.run(Store, settings)
