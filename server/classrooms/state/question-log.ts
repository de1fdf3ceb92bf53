import type { AskedQuestion, Questions } from '#shared/teaching/questions/asked-question.ts';
import type { JudgedQuestion } from '#shared/teaching/questions/corrected-key.ts';
import { judgedQuestion } from '#shared/teaching/questions/judged-question.ts';
import {
  applyQuestionEvent,
  checkVote,
  type QuestionEvent,
  type Refused,
  type Vote,
} from '#shared/teaching/questions/question-events.ts';
import type { QuestionCorrection } from '#shared/wire/marks.ts';
import { refusal, type RequestResult } from '#server/clusters/recording/request-result.ts';
import type { Change, ClassroomFile } from './classroom-file.ts';
import type { ClassroomState } from './classroom-state.ts';
import { correctedKeyOf } from './marks/marking.ts';
import { withFirstAttempts } from './marks/repeated-questions.ts';
import { withQuestionAsked } from './plan/starts.ts';
import { talliedIn } from './presence.ts';

/** A vote in the write queue. `refused` is set when its batch is applied. */
type QueuedVote = Vote & { refused: Refused | null };

/** Consecutive votes on one question. The first call of `change` applies all of them. */
type VoteBatch = { readonly index: number; readonly votes: QueuedVote[]; readonly change: Change };

/**
 * The questions of one classroom and their votes. Events are validated inside the file's write queue, against the state
 * that they change, so whatever is acknowledged is also stored.
 */
export class QuestionLog {
  readonly #file: ClassroomFile;
  /** Views are cached by their question, so each must stay the same object until it is corrected again. */
  readonly #judged = new WeakMap<
    AskedQuestion,
    { correction?: QuestionCorrection | undefined; judged: JudgedQuestion }
  >();
  #lastBatch: VoteBatch | null = null;

  constructor(file: ClassroomFile) {
    this.#file = file;
  }

  get current(): Questions {
    return this.#file.state.questions;
  }

  /** The question on the screens. */
  get shown(): { readonly index: number; readonly asked: AskedQuestion } | null {
    const { asked: all, shown: index } = this.current;
    const asked = all[index ?? -1];
    return index === null || asked === undefined ? null : { index, asked };
  }

  /** `shown` for a view. */
  get shownJudged(): { readonly index: number; readonly asked: JudgedQuestion } | null {
    const { shown: index } = this.current;
    const asked = this.judged(index ?? -1);
    return index === null || asked === null ? null : { index, asked };
  }

  /** A question as the class may see it: once it is revealed, with a number's bars and the teacher's key. */
  judged(index: number): JudgedQuestion | null {
    const { questions, marking } = this.#file.state;
    const asked = questions.asked[index];
    if (asked?.is !== 'revealed' && asked?.is !== 'graded') return asked ?? null;
    const correction = asked.is === 'graded' ? marking?.questions[index + 1] : undefined;
    const known = this.#judged.get(asked);
    if (known !== undefined && known.correction === correction) return known.judged;
    const judged = judgedQuestion(asked, correctedKeyOf(correction), questions.asked[asked.repeats ?? -1]);
    this.#judged.set(asked, { correction, judged });
    return judged;
  }

  /** `item`: the plan's item that the event asks. Throws StoreError. */
  async apply(
    event: Exclude<QuestionEvent, { kind: 'votes' }>,
    item?: string,
  ): Promise<RequestResult<object>> {
    let refused: Refused | null = null;
    await this.#file.append((state) => {
      const next = reduce(state, event);
      if (!('refusal' in next)) return next === state ? state : withQuestionAsked(next, item);
      refused = next;
      return state;
    });
    return toReply(refused);
  }

  /** Each event copies the round's votes, so votes that queue up together share one event. Throws StoreError. */
  async vote(index: number, vote: Vote): Promise<RequestResult<object>> {
    const last = this.#lastBatch;
    const batch = last?.index === index && this.#file.canQueueBehind(last.change) ? last : createBatch(index);
    this.#lastBatch = batch;
    const queued: QueuedVote = { ...vote, refused: null };
    batch.votes.push(queued);
    await this.#file.append(batch.change);
    return toReply(queued.refused);
  }
}

function createBatch(index: number): VoteBatch {
  const queue: QueuedVote[] = [];
  const change: Change = (state) => {
    const votes = queue.splice(0);
    for (const vote of votes) vote.refused = checkVote(state.questions.asked[index], vote.answer);
    const next = reduce(state, { kind: 'votes', index, votes });
    return 'refusal' in next ? state : next;
  };
  return { index, votes: queue, change };
}

function reduce(state: ClassroomState, event: QuestionEvent): ClassroomState | Refused {
  const questions = applyQuestionEvent(state.questions, event, talliedIn(state));
  if ('refusal' in questions) return questions;
  if (questions === state.questions) return state;
  return withFirstAttempts({ ...state, questions }, state.questions.asked.length);
}

function toReply(refused: Refused | null): RequestResult<object> {
  if (refused === null) return { ok: true };
  const { refusal: message, reason, max } = refused;
  if (max !== undefined) return refusal('refused', message, 'too-many-questions', { max });
  return reason === undefined ? refusal('refused', message) : refusal('refused', message, reason);
}
