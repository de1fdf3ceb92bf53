<script lang="ts">
  import type { LiveRound } from '#shared/lessons/courses.ts';
  import LessonPicker from '#client/src/features/lesson-picker/LessonPicker.svelte';
  import Button from '#client/src/ui/Button.svelte';
  import Dialog from '#client/src/ui/Dialog.svelte';
  import Refused from '../../frame/Refused.svelte';
  import type { ConsoleClassroom } from '../../state/console-classroom.svelte.ts';
  import { PLAN_CONTROL } from '../../state/plan/plan-control.ts';
  import { t } from './messages.ts';
  import { successorMove } from './onward-move.ts';
  import PlanList from './PlanList.svelte';

  /** Starts a row of the plan, or any lesson or live round, whatever state the class is in. */
  const { classroom }: { readonly classroom: ConsoleClassroom } = $props();

  const { plan, cues } = $derived(classroom);
  const { successor, standing } = $derived(plan);
  const isOpen = $derived(classroom.overlay === 'lessons');
  /** The teacher's choice lasts until the dialog closes. */
  let wantsCatalogue = $derived.by(() => {
    void isOpen;
    return false;
  });

  async function start(lesson: string | object): Promise<void> {
    await plan.give(lesson);
    classroom.showLesson();
  }

  async function startRound({ setup }: LiveRound): Promise<string | null> {
    if (!(await classroom.startSetup({ id: setup }))) return cues.refusal('act');
    classroom.setOverlay('lessons', false);
    return null;
  }
</script>

<Dialog
  wide
  title={t('parts.title')}
  bind:open={() => isOpen, (open: boolean) => classroom.setOverlay('lessons', open)}
>
  {#if standing.teachingPlan === null || wantsCatalogue}
    <p>{t('anotherText')}</p>
    <LessonPicker
      given={standing.given}
      {startRound}
      confirm={() => classroom.lessonControls.confirmDiscard('another')}
      {start}
    />
  {:else}
    <PlanList {classroom} teachingPlan={standing.teachingPlan} />
    {#if successor !== null}
      {const { label, press } = $derived(successorMove(classroom, successor))}
      <Button tone="primary" onclick={() => void press?.()}>{label}</Button>
    {/if}
    <Refused commands={plan} control={PLAN_CONTROL} />
    <Refused commands={cues} control="act" />
    <Refused commands={cues} control="ask" />
  {/if}
  {#if standing.teachingPlan !== null}
    <div class="foot h-stack h-wrap gap-3">
      <Button size="s" onclick={() => (wantsCatalogue = !wantsCatalogue)}>
        {t(wantsCatalogue ? 'backToPlan' : 'catalogue')}
      </Button>
      {#if !wantsCatalogue}<p class="text-s text-soft">{t('anotherText')}</p>{/if}
    </div>
  {/if}
</Dialog>

<style>
  .foot {
    padding-top: var(--space-3);
    border-top: 1px solid var(--line);
  }
  .foot p {
    flex: 1 1 10rem;
    text-align: end;
  }
</style>
