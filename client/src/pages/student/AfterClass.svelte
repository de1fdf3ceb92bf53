<script lang="ts">
  import { locationOf, laterRecording } from '../../../../shared/classroom/recording-id.ts';
  import { later as t } from './later-words.ts';
  import { questionWords } from '../../text/questions.ts';
  import { recordingOf } from '../../net/http.ts';
  import { pathOf } from '../../ui/router.ts';
  import ClassSummary from '../../features/results/ClassSummary.svelte';
  import Button from '../../ui/Button.svelte';
  import Predictions from './question/Predictions.svelte';
  import { voteWords } from './question/words.ts';

  /** The way to what this classroom became, and how its acts went. Nobody knows which recording it is: the list of all. */
  type Props = {
    readonly code: string;
    /** The student's own node: the replay begins with what became of what it asked. */
    readonly node?: string | null;
    /** The number of the student's cluster in the last act. */
    readonly cluster?: number;
  };
  let { code, node = null, cluster = 1 }: Props = $props();
  const recording = $derived(recordingOf(code));

  function replayOf(first: string): string {
    const id = cluster > 1 ? laterRecording({ ...locationOf(first), cluster }) : first;
    const question = node === null ? '' : `?${new URLSearchParams({ node }).toString()}`;
    return pathOf({ name: 'replay', id }) + question;
  }
</script>

{#await recording}
  <Button tone="primary" size="l" wide disabled>{t.watchReplay}</Button>
{:then id}
  <Button tone="primary" size="l" wide href={id === null ? pathOf({ name: 'recordings' }) : replayOf(id)}>
    {t.watchReplay}
  </Button>
{/await}
<Predictions {code} title={voteWords.predictions} />
<Button wide href={pathOf({ name: 'interview', code })}>{questionWords.interview}</Button>
<ClassSummary {code} />
