import { lookUp, type Table } from '#shared/base/table.ts';
import { t } from './messages.ts';

type Explanation = { readonly term?: string; readonly detail: string };

/** A real system's own words for the steps that it has. `design` says how it works, before anything happens. */
export type SystemText = {
  readonly design?: string;
  readonly takeover?: Explanation;
  readonly standIn?: Explanation;
  readonly hints?: Explanation;
  readonly siblings?: Explanation;
};

const withTakeover =
  (system: 'etcd' | 'zookeeper' | 'mongodb' | 'dynamodb' | 'redis-cluster' | 'hbase') => (): SystemText => ({
    design: t(`design.${system}`),
    takeover: { detail: t(`takeover.${system}`) },
  });

const withSloppyQuorum = (system: 'dynamo' | 'riak') => (): SystemText => ({
  design: t(`design.${system}`),
  standIn: { detail: t('sloppy.detail') },
  hints: { term: t('sloppy.term'), detail: t(`hints.${system}`) },
});

const withHints = (system: 'cassandra' | 'voldemort') => (): SystemText => ({
  design: t(`design.${system}`),
  hints: { detail: t(`hints.${system}`) },
});

const SYSTEM_TEXTS: Table<() => SystemText> = {
  etcd: withTakeover('etcd'),
  zookeeper: withTakeover('zookeeper'),
  mongodb: withTakeover('mongodb'),
  dynamodb: withTakeover('dynamodb'),
  'redis-cluster': withTakeover('redis-cluster'),
  hbase: withTakeover('hbase'),
  dynamo: withSloppyQuorum('dynamo'),
  riak: withSloppyQuorum('riak'),
  cassandra: withHints('cassandra'),
  voldemort: withHints('voldemort'),
  couchdb: () => ({
    design: t('design.couchdb'),
    siblings: { term: t('revisions.term'), detail: t('revisions.detail') },
  }),
};

/** Empty for a textbook system, which the general words fit. */
export function systemTextOf(system: string): SystemText {
  return lookUp(SYSTEM_TEXTS, system)?.() ?? {};
}
