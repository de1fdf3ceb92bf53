/** CouchDB's HTTP errors, as status and body (chttpd.erl, `error_info`). */
export const CONFLICT = '409 {"error":"conflict","reason":"Document update conflict."}';
export const MISSING = '404 {"error":"not_found","reason":"missing"}';
export const DELETED = '404 {"error":"not_found","reason":"deleted"}';
/** A read reached no quorum within `request_timeout` (fabric_doc_open.erl: `{error, timeout}`). */
export const READ_TIMED_OUT = '500 {"error":"error","reason":"timeout"}';
/** No copy stored or rejected a write, or none served a read (fabric_doc_update.erl, fabric_doc_open.erl). */
export const NOBODY_WROTE = '500 {"error":"error","reason":"internal_server_error"}';
export const NOBODY_READ = '500 {"error":"error","reason":"read_failure"}';
/** No copy of any shard can be reached (fabric_util.erl, `get_shard`). */
export const NO_SHARDS = '500 {"error":"internal_server_error","reason":"No DB shards could be opened."}';
/** The revision in a request is malformed (couch_doc.erl, `parse_rev`). */
export const BAD_REVISION = '400 {"error":"bad_request","reason":"Invalid rev format"}';
export const NOT_A_LIST = 'the document holds no list';
/** `_replicate` could not reach the target (couch_replicator_httpc.erl, `report_error`). Two lines are joined. */
export const TARGET_SILENT = (node: string) => unreached(node, 'req_timedout');
export const TARGET_REFUSED = (node: string) => unreached(node, '{conn_failed,{error,econnrefused}}');

function unreached(node: string, cause: string): string {
  return String.raw`500 {"error":"error","reason":"{http_request_failed,\"GET\",\"http://${node}:5984/db/\",{error,{error,${cause}}}}"}`;
}

/** From a node that has not joined a cluster (chttpd_db.erl). */
export const NO_DATABASE = '404 {"error":"not_found","reason":"Database does not exist."}';
/** From Node's HTTP client: nothing is listening, or the server stopped before replying. */
export const REFUSED = 'connect ECONNREFUSED';
export const INTERRUPTED = 'socket hang up';
/** The administrator's script timed out on a machine: curl's error, and ssh's when starting CouchDB. */
export const TIMED_OUT = 'connect ETIMEDOUT';
export const SSH_TIMED_OUT = (node: string) => `ssh: connect to host ${node} port 22: Connection timed out`;
/** Not CouchDB's text: the script timed out with every request answered, as when `_node/{node}/_system` stays busy. */
export const NOT_IN_SYNC = 'internal_replication_jobs is not 0';
/** Not CouchDB's text: the script refuses to remove the only copy of a shard. */
export const LAST_COPY = 'no other node could keep the shards';
