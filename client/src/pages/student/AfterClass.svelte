<script lang="ts">
  import { locationOf, laterRecording } from '../../../../shared/classroom/recording-id.ts';
  import { playedActs, type ActResult } from '../../../../shared/wire/act-result.ts';
  import { t as questionText } from '../../text/questions/messages.ts';
  import { fetchActs } from '../../net/acts.ts';
  import { recordingOf } from '../../net/http.ts';
  import { pathOf } from '../../ui/router.ts';
  import Button from '../../ui/Button.svelte';
  import { t } from './messages.ts';
  import Predictions from './question/Predictions.svelte';
  import { t as voteText } from './question/messages.ts';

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
  let acts = $state.raw<readonly (readonly ActResult[])[]>([]);
  $effect(() => void fetchActs(code).then((all) => (acts = playedActs(all))));

  function replayOf(first: string): string {
    const lastPlayed = acts.at(-1)?.[0]?.recording ?? first;
    // In an earlier act, the student may have had another node.
    if (lastPlayed !== first) return pathOf({ name: 'replay', id: lastPlayed });
    const id = cluster > 1 ? laterRecording({ ...locationOf(first), cluster }) : first;
    const question = node === null ? '' : `?${new URLSearchParams({ node }).toString()}`;
    return pathOf({ name: 'replay', id }) + question;
  }
</script>

{#await recording}
  <Button tone="primary" size="l" wide disabled>{t('watchReplay')}</Button>
{:then id}
  <Button tone="primary" size="l" wide href={id === null ? pathOf({ name: 'recordings' }) : replayOf(id)}>
    {t('watchReplay')}
  </Button>
{/await}
<Predictions {code} {acts} title={voteText('predictions')} />
<Button wide href={pathOf({ name: 'interview', code })}>{questionText('interview')}</Button>
