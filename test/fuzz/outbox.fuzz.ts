import { inTurn, longFuzz } from '../support/long-fuzz.ts';
import { outboxFuzz } from '../systems/textbook/outbox-fuzz.ts';

longFuzz("the textbook's outbox is safe under faults", inTurn([outboxFuzz()]));
