import { t } from './text/settings/messages.ts';

/** A system's setting in plain words. Systems share a name wherever the setting means the same. */
export function settingName(system: string, setting: string): string {
  return t.lookUp(`setting.${system}.${setting}`) ?? t.lookUp(`setting.${setting}`) ?? setting;
}

/** An option of a request in plain words. */
export function optionName(option: string): string {
  return t.lookUp(`option.${option}`) ?? option;
}
