/**
 * Cassandra 4's errors, verbatim from StorageService.java, Gossiper.java, RangeStreamer.java and
 * CassandraDaemon.java, as `nodetool` or the new node's log shows them. Node names replace addresses, and two-line
 * texts are joined.
 */
export const MOVEMENT_ERRORS = {
  noPeers: 'Unable to gossip with any peers',
  others:
    'Other bootstrapping/leaving/moving nodes detected, cannot bootstrap while cassandra.consistent.rangemovement is true',
  exists: (node: string) =>
    `A node with address ${node} already exists, cancelling join. Use cassandra.replace_address if you want to replace this node.`,
  running:
    'Port already in use: 7199; nested exception is: java.net.BindException: Address already in use (Bind failed)',
  sourceDown: (node: string) =>
    `Necessary replicas for strict consistency were removed by source filters: Filtered ${node} out because it was down`,
  bootstrap: 'Error while waiting on bootstrap to complete. Bootstrap will have to be restarted.',
  pointless:
    'nodetool: Unsupported operation: no other normal nodes in the ring; decommission would be pointless',
  tooFew: (factor: number | string, nodes: number | string) =>
    `nodetool: Unsupported operation: Not enough live nodes to maintain replication factor in keyspace quorum_call (RF = ${factor}, N = ${nodes}). Perform a forceful decommission to ignore.`,
  moving: 'nodetool: Unsupported operation: data is currently moving to this node; unable to leave the ring',
  noMember: 'nodetool: Unsupported operation: local node is not a member of the token ring yet',
  leaving: 'nodetool: Node is still decommissioning. Check nodetool netstats.',
  stream: 'error: Error while decommissioning node: Stream failed',
} as const;

/** The errors of `nodetool removenode` and `assassinate`, and of `nodetool` without a server (NodeTool.java). */
export const REMOVAL_ERRORS = {
  noServer:
    "nodetool: Failed to connect to '127.0.0.1:7199' - ConnectException: 'Connection refused (Connection refused)'.",
  stranger: 'error: Host ID not found.',
  noMember: 'error: Node to be removed is not a member of the token ring',
  self: 'error: Cannot remove self',
  alive: (node: string) =>
    `error: Node ${node} is alive and owns this ID. Use decommission command to remove it from the ring`,
  busy: "error: This node is already processing a removal. Wait for it to complete, or use 'removenode force' if this has failed.",
  changed: (node: string) => `error: Endpoint ${node} generation changed while trying to remove it`,
  restarted: (node: string) =>
    `error: Endpoint still alive: ${node} generation changed while trying to assassinate it`,
  beating: (node: string) =>
    `error: Endpoint still alive: ${node} heartbeat changed while trying to assassinate it`,
} as const;
