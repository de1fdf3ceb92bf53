<script lang="ts">
  import { needsCluster } from '#shared/plans/rows.ts';
  import type { ItemOf, PlanItem } from '#shared/plans/teaching-plan.ts';
  import { draftOf, type QuestionDraft } from '#client/src/features/own-question/question-draft.ts';
  import QuestionForm from '#client/src/features/own-question/QuestionForm.svelte';
  import Button from '#client/src/ui/Button.svelte';
  import Dialog from '#client/src/ui/Dialog.svelte';
  import { newId } from '#client/src/features/own-plans/editable-plan.ts';
  import { t } from './messages.ts';

  /** Writes a question or changes one. A new question that is only half written survives closing the dialog. */
  type Props = {
    open: boolean;
    /** Null for a new question. */
    readonly item: ItemOf<'question'> | null;
    /** Why the plan refused the question. */
    readonly refusal: string | null;
    /** Returns whether the plan took it. */
    readonly onchoose: (item: PlanItem) => boolean;
  };
  let { open = $bindable(), item, refusal, onchoose }: Props = $props();

  let newDraft = $state(draftOf());
  const draft = $derived.by((): QuestionDraft => {
    if (item === null) return newDraft;
    const existing = $state(needsCluster(item) ? { ...draftOf(), text: item.question.text } : draftOf(item));
    return existing;
  });
</script>

<Dialog title={t('dialog.question')} bind:open>
  <p class="text-s text-soft">{t('questionText')}</p>
  <QuestionForm
    hasCluster={false}
    bind:draft={() => draft, (changed) => Object.assign(draft, changed)}
    onsubmit={(own) => {
      const isNew = item === null;
      if (onchoose({ id: item?.id ?? newId(), kind: 'question', ...own }) && isNew) newDraft = draftOf();
    }}
  >
    {#if refusal !== null}<p class="text-fail text-strong" role="alert">{refusal}</p>{/if}
    <Button type="submit" tone="primary">{t(item === null ? 'submit' : 'save')}</Button>
  </QuestionForm>
</Dialog>
