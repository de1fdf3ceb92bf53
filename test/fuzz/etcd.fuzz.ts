import { etcdDatagramFuzz, etcdFuzz, etcdMembersFuzz, etcdTransferFuzz } from '../systems/etcd/etcd-fuzz.ts';
import { inTurn, longFuzz } from '../support/long-fuzz.ts';

/** Every fourth run over links that reorder messages, and half with members that come and go: in one of two, leaders hand over. */
const subjects = [etcdDatagramFuzz, etcdMembersFuzz, etcdFuzz, etcdTransferFuzz];

longFuzz('etcd is safe and recovers under faults', inTurn(subjects));
