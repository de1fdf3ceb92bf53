<script lang="ts">
  import { formatRoomCode, parseRoomCode } from '#shared/classroom/room-code.ts';
  import { t } from '../../text/join/messages.ts';
  import { pathOf } from '../../ui/router.ts';
  import { router } from '../../ui/router.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Field from '../../ui/Field.svelte';

  /** Students enter only the code here. The classroom's join page asks for their name. */
  let code = $state('');
  let wrong = $state(false);

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    const parsed = parseRoomCode(code);
    wrong = parsed === null;
    if (parsed !== null) router.go(pathOf({ name: 'join', code: formatRoomCode(parsed) }));
  }
</script>

<form onsubmit={submit} novalidate>
  <Field
    label={t('code')}
    hint={t('codeHint')}
    error={wrong ? t('badCode') : null}
    bind:value={code}
    oninput={() => (wrong = false)}
    mono
    autocomplete="off"
    autocapitalize="characters"
    spellcheck="false"
    enterkeyhint="go"
    maxlength={200}
    placeholder="K7M-2QD"
  >
    {#snippet aside()}<Button type="submit">{t('join')}</Button>{/snippet}
  </Field>
</form>
