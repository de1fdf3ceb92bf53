import { test } from 'vitest';
import { goOn } from '../support/open-class.ts';

test.each(['etcd', 'cassandra'])('a class of %s that version 0.1 left open goes on', goOn);
