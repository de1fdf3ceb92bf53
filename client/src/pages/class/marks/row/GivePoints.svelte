<script lang="ts">
  import { tick } from 'svelte';
  import type { GivenPoints } from '#shared/wire/marks.ts';
  import { NOTE_MAX } from '#shared/wire/points.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Field from '#client/src/ui/Field.svelte';
  import type { ClassMarks } from '../class-marks.svelte.ts';
  import Correction from '../Correction.svelte';
  import { t } from '../messages.ts';

  /** Gives a student the point of one question or the points of one meeting, or shows that they were given. */
  type Props = {
    readonly marks: ClassMarks;
    /** What a press would give. Null if there is no point left to give. */
    readonly offer: Pick<GivenPoints, 'record' | 'kind' | 'key'> | null;
    /** The ID of the element that names the question or the meeting. */
    readonly subjectId: string;
    readonly given: readonly GivenPoints[];
  };
  const { marks, offer, subjectId, given }: Props = $props();

  let isWriting = $state(false);
  let note = $state('');
  let field = $state<HTMLInputElement>();
  let opener = $state<HTMLButtonElement>();

  async function setWriting(value: boolean): Promise<void> {
    isWriting = value;
    await tick();
    (value ? field : opener)?.focus();
  }

  function send(
    { record, kind, key }: NonNullable<Props['offer']>,
    gift: { note: string } | null,
  ): Promise<void> {
    return marks.correct({ given: { [record]: { [kind]: { [key]: gift } } } });
  }

  async function give(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (offer === null) return;
    await send(offer, { note });
    if (marks.isSaved) isWriting = false;
  }
</script>

{#each given as one (`${one.record} ${one.key}`)}
  <Correction onundo={() => void send(one, null)}>
    <b>{t(`given.${one.kind}`)}</b>
    <bdi>{one.note}</bdi>
  </Correction>
{/each}
{#if offer !== null && given.length === 0}
  {#if isWriting}
    <form class="v-stack contained" onsubmit={(event) => void give(event)}>
      <Field
        label={t('give.note')}
        hint={t('give.noteHint')}
        maxlength={NOTE_MAX}
        autocomplete="off"
        bind:value={note}
        bind:element={field}
      />
      <div class="h-wrap">
        <Button type="submit" size="s" tone="primary">{t(`give.${offer.kind}`)}</Button>
        <Button size="s" onclick={() => void setWriting(false)}>{t('cancel')}</Button>
      </div>
    </form>
  {:else}
    <div>
      <Button
        size="s"
        aria-describedby={subjectId}
        bind:element={opener}
        onclick={() => void setWriting(true)}
      >
        {t(`give.${offer.kind}`)}
      </Button>
    </div>
  {/if}
{/if}
