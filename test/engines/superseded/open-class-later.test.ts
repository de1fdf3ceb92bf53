import { test } from 'vitest';
import { goOn } from '../../support/open-class.ts';

test('a class that version 0.1 left open goes on in its own engine, once another one has begun', () =>
  goOn('etcd'));
