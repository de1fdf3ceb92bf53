<script lang="ts">
  import { itemTitle } from '#shared/plans/titles.ts';
  import { LessonFileError, readLessonFile } from '#client/src/features/lesson-picker/lesson-file.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Dialog from '#client/src/ui/Dialog.svelte';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import Refused from '../../frame/Refused.svelte';
  import type { ConsoleClassroom } from '../../state/console-classroom.svelte.ts';
  import { PLAN_CONTROL } from '../../state/plan/plan-control.ts';
  import { openOverviewBy } from '../overview/open-overview.ts';
  import { t } from './messages.ts';

  /** Asks for an own lesson's file, if the plan was prepared in another browser. */
  const { classroom }: { readonly classroom: ConsoleClassroom } = $props();

  const { plan } = $derived(classroom);
  let problem = $state<string | null>(null);

  function close(): void {
    plan.missingLesson = null;
    problem = null;
  }

  async function teach(input: HTMLInputElement): Promise<void> {
    const [file] = input.files ?? [];
    const item = plan.missingLesson?.id;
    // Otherwise the same file, corrected and chosen again, would fire no event.
    input.value = '';
    if (file === undefined) return;
    problem = null;
    try {
      if (!(await plan.tryToGive(await readLessonFile(file), { item }))) return;
      close();
      classroom.showLesson();
    } catch (error) {
      if (!(error instanceof LessonFileError)) throw error;
      problem = error.message;
    }
  }

  function goElsewhere(click: MouseEvent): void {
    close();
    openOverviewBy(click, classroom);
  }
</script>

<Dialog title={t('file.title')} bind:open={() => plan.missingLesson !== null, close}>
  {#if plan.missingLesson !== null}
    <p class="break-anywhere">
      <LessonText text={t('file.text', { title: itemTitle(plan.missingLesson) })} />
    </p>
  {/if}
  <input
    type="file"
    accept=".json,application/json"
    aria-label={t('file.label')}
    onchange={({ currentTarget }) => void teach(currentTarget)}
  />
  {#if problem !== null}<p class="callout tint-fail break-anywhere" role="alert">{problem}</p>{/if}
  <Refused commands={plan} control={PLAN_CONTROL} />
  <div><Button onclick={goElsewhere}>{t('overview')}</Button></div>
</Dialog>
