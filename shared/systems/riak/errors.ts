import type { Removal } from './data-types.ts';
import type { Reply } from './types.ts';

// The errors that a Riak client gets. The HTTP errors are from riak_kv_wm_object.erl; some are Erlang terms, which Riak
// prints raw. The class `fail` means that the request had no effect, and `info` that its outcome is unknown.

type Refusal = Reply & { readonly kind: 'refused' };

/** Too few vnodes answered in time. For a write, callers change the class to `info`. */
export const REQUEST_TIMED_OUT: Refusal = { kind: 'refused', class: 'fail', error: 'request timed out' };

/** Riak is not running on the node. */
export const CONNECTION_REFUSED: Refusal = {
  kind: 'refused',
  class: 'fail',
  error: '{error,{conn_failed,{error,econnrefused}}}',
};

/** The node stopped during the request. */
export const CONNECTION_CLOSED: Refusal = {
  kind: 'refused',
  class: 'info',
  error: '{error,connection_closed}',
};

/** HTTP 503: too few primaries are up, or too few distinct nodes have confirmed. */
export function unsatisfied(
  what: 'PR' | 'PW' | 'node_confirms',
  got: number,
  want: number,
  outcome: 'fail' | 'info',
): Refusal {
  return { kind: 'refused', class: outcome, error: `${what}-value unsatisfied: ${got}/${want}` };
}

/** HTTP 400. Reads get the same text. */
export function valuesInvalid(n: number): Refusal {
  return definiteError(`Specified w/dw/pw/node_confirms values invalid for bucket n value of ${n}`);
}

/** HTTP 500. */
export function insufficientVnodes(have: number, need: number): Refusal {
  return definiteError(`{insufficient_vnodes,${have},need,${need}}`);
}

/** HTTP 500. */
export function tooManySiblings(count: number): Refusal {
  return definiteError(`{too_many_siblings,${count}}`);
}

/** HTTP 400. */
export function invalidOperation(type: string, operation: string): Refusal {
  return definiteError(`Invalid operation on datatype '${type}': "${operation}"`);
}

/** HTTP 500, with the error of `riak_dt_orswot` or `riak_dt_map` for removing an absent element. */
export function notPresent(removal: Removal): Refusal {
  const what =
    removal.type === 'set' ? `<<"${String(removal.item)}">>` : `{<<"${removal.field}">>,riak_dt_lwwreg}`;
  return definiteError(`{precondition,{not_present,${what}}}`);
}

function definiteError(error: string): Refusal {
  return { kind: 'refused', class: 'fail', error };
}
