<script lang="ts">
  import { formatRoomCode, parseRoomCode } from '#shared/classroom/room-code.ts';
  import { t } from '#client/src/text/join/messages.ts';
  import { pathOf } from '#client/src/ui/router.ts';
  import { router } from '#client/src/ui/router.svelte.ts';
  import Button from '#client/src/ui/Button.svelte';

  /** Students enter only the code here. The class's join page asks for their name. */
  const id = $props.id();
  let code = $state('');
  let wrong = $state(false);

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    const parsed = parseRoomCode(code);
    wrong = parsed === null;
    if (parsed !== null) router.go(pathOf({ name: 'join', code: formatRoomCode(parsed) }));
  }
</script>

<form class="h-stack" onsubmit={submit} novalidate>
  <input
    aria-label={t('code')}
    aria-invalid={wrong}
    aria-describedby={wrong ? id : undefined}
    placeholder={t('code')}
    bind:value={code}
    oninput={() => (wrong = false)}
    autocomplete="off"
    autocapitalize="characters"
    spellcheck="false"
    enterkeyhint="go"
    maxlength={200}
  />
  <Button type="submit">{t('join')}</Button>
  {#if wrong}
    <p {id} class="callout tint-fail text-fail text-strong text-s" role="alert">
      {t('badCode')}
    </p>
  {/if}
</form>

<style>
  form {
    position: relative;
  }
  input {
    width: 10.5rem;
    min-height: var(--target);
    padding-inline: var(--space-3);
    border-radius: var(--radius-m);
  }
  input::placeholder {
    color: var(--ink-faint);
    opacity: 1;
  }
  [aria-invalid='true'] {
    border-color: var(--fail);
  }
  p {
    position: absolute;
    inset: calc(100% + var(--space-1)) 0 auto;
    z-index: 1;
    box-shadow: var(--shadow);
  }
  /* Beside the logo if there is room, and else across the page. */
  @media (max-width: 48rem) {
    form,
    input {
      flex: 1;
    }
    input {
      width: 7rem;
      padding-inline: var(--space-2);
    }
  }
</style>
