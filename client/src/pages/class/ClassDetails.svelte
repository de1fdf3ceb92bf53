<script lang="ts">
  import { untrack } from 'svelte';
  import { CLASS_NAME_MAX, type ClassSummary } from '#shared/wire/class-list.ts';
  import { keepChoicesOf, willExpire } from '#client/src/features/class-expiry/expiry.ts';
  import { t as expiryText } from '#client/src/features/class-expiry/messages.ts';
  import { problemOf } from '#client/src/features/sign-in/problem.ts';
  import { changeClass } from '#client/src/net/classes.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Field from '#client/src/ui/Field.svelte';
  import { toasts } from '#client/src/ui/toast-list.svelte.ts';
  import { t } from './messages.ts';

  /** The form for a class's name, whether it asks for student IDs, and how long it is kept. */
  type Props = {
    readonly summary: ClassSummary;
    readonly secret: string;
    readonly onchanged: (summary: ClassSummary) => void;
  };
  let { summary, secret, onchanged }: Props = $props();

  const id = $props.id();
  let name = $state(untrack(() => summary.name ?? ''));
  let keepDays = $state(untrack(() => summary.keepDays));
  let asksStudentIds = $state(untrack(() => summary.asksStudentIds));
  const choices = $derived(willExpire(summary) ? keepChoicesOf(summary) : []);

  async function save(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    try {
      const changes = { name, asksStudentIds, ...(willExpire(summary) && { keepDays }) };
      onchanged(await changeClass(summary.id, secret, changes));
      toasts.show(t('settings.saved'), 'ok');
    } catch (error) {
      toasts.show(problemOf(error), 'fail');
    }
  }
</script>

<form class="card v-stack gap-3" onsubmit={save}>
  <h2 class="text-l">{t('settings.title')}</h2>
  <Field
    label={t('settings.name')}
    hint={t('settings.nameHint')}
    maxlength={CLASS_NAME_MAX}
    dir="auto"
    bind:value={name}
  />
  <div>
    <label class="ids h-stack text-strong">
      <input type="checkbox" aria-describedby="{id}-ids" bind:checked={asksStudentIds} />
      {t('settings.askIds')}
    </label>
    <p class="text-s text-soft" id="{id}-ids">{t('settings.askIdsHint')}</p>
  </div>
  {#if willExpire(summary)}
    <div class="v-stack gap-1">
      <label class="text-strong" for={id}>{t('settings.keep')}</label>
      <select {id} aria-describedby="{id}-hint" disabled={choices.length === 1} bind:value={keepDays}>
        {#each choices as days (days)}<option value={days}>{t('settings.days', { days })}</option>{/each}
      </select>
      <p class="text-s text-soft" id="{id}-hint">
        {t('settings.keepHint')}
        {#if choices.length === 1}{t('settings.keepFixed')}{/if}
      </p>
    </div>
  {:else}
    <p class="text-s text-soft">{expiryText('kept.untilDeleted')}</p>
  {/if}
  <div><Button type="submit" tone="primary">{t('settings.save')}</Button></div>
</form>

<style>
  .ids {
    min-height: var(--target);
  }
  select {
    min-height: var(--target);
    padding: 0 var(--space-3);
    border: 1.5px solid var(--line-strong);
    border-radius: var(--radius-m);
    background: var(--surface);
    color: var(--ink);
  }
</style>
