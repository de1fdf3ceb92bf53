/**
 * Longer names and fixed phrases that contain a term's word, but not its meaning. The longest phrase wins, so nothing in
 * them is marked. One list serves all languages, because a translation often keeps an English name.
 */
export const OTHER_MEANINGS: readonly string[] = [
  // English
  'primary key, primary keys, primary index, primary colour, primary colours, primary color, primary colors',
  'primary school, primary goal, primary reason, primary source',
  'partition key, partition keys, disk partition, disk partitions, table partition, table partitions',
  'Kafka partition, Kafka partitions, partitioned table, partitioned tables',
  'consistent hashing, sequential consistency, sequentially consistent, weak consistency, weakly consistent',
  'session consistency, consistency level, consistency levels',
  'availability zone, availability zones, available online, available for download',
  'slides are available, notes are available',
  'merge request, merge requests, merge sort, browser history, order history',
  'conflict of interest, conflicts of interest, node js',
  // German
  'sequentielle Konsistenz, sequentieller Konsistenz, sequentiellen Konsistenz, sequentiell konsistent',
  'schwache Konsistenz, schwacher Konsistenz, schwachen Konsistenz, online verfügbar',
  // Spanish
  'consistencia secuencial, consistencia débil, hash consistente, hashing consistente',
  'clave de partición, partición de disco, zona de disponibilidad, zonas de disponibilidad',
  // Chinese
  '顺序一致性, 弱一致性, 不一致性, 一致性哈希, 不可用性, 分区键, 分区表, 磁盘分区',
  // Without spaces, a term can also appear where two other Chinese words meet.
  '部分区, 部分片, 不过时间, 经过时间, 通过时间, 超过时间, 并发送, 并发出, 并发现, 并发布, 并发起, 集合并',
].flatMap((line) => line.split(', '));
