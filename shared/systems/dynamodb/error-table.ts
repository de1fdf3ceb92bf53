import {
  CONDITION_FAILED,
  dynamoDbDriver,
  INTERNAL_ERROR,
  UNAVAILABLE,
  WRITE_CONFLICT,
  WRONG_TYPE,
} from './driver.ts';
import type { ErrorEntry } from '../system.ts';

/**
 * The errors as SDKs show them, with the code and the service's message (developer guide, Programming.Errors). `fail`
 * means that the operation had no effect, and `info` that it may have. The 400 and 503 errors are listed with both
 * classes, because they can follow an earlier attempt whose outcome is unknown.
 */
export const DYNAMODB_ERRORS: readonly ErrorEntry[] = [
  { error: CONDITION_FAILED, when: '400: the item does not meet the condition.', class: 'fail' },
  {
    error: CONDITION_FAILED,
    when: '400, after an unanswered attempt, which may itself have made the condition fail.',
    class: 'info',
  },
  {
    error: WRITE_CONFLICT,
    when: '400: with multi-Region strong consistency, another Region is writing the same item.',
    class: 'fail',
  },
  {
    error: WRITE_CONFLICT,
    when: '400: another Region is writing the same item, and an earlier attempt went unanswered.',
    class: 'info',
  },
  {
    error: WRONG_TYPE,
    when: '400: ADD was applied to a value that is not a number, or not a set.',
    class: 'fail',
  },
  {
    error: WRONG_TYPE,
    when: '400: ADD was applied to a value of the wrong type, and an earlier attempt went unanswered.',
    class: 'info',
  },
  {
    error: INTERNAL_ERROR,
    when: '500: a write timed out. It may have taken effect.',
    class: 'info',
  },
  {
    error: UNAVAILABLE,
    when: '503: no reachable replica leads the partition or, for a read, none responded.',
    class: 'fail',
  },
  {
    error: UNAVAILABLE,
    when: '503, after an unanswered attempt that may have taken effect.',
    class: 'info',
  },
  { error: dynamoDbDriver.refused('n1'), when: 'The node is down.', class: 'fail' },
  { error: dynamoDbDriver.interrupted, when: 'The node crashed before responding.', class: 'info' },
];
