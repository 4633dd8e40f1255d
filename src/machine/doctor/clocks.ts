import {
  batteryWarning,
  fullSpeedWarning,
  governorWarning,
  lowPowerWarning,
  turboWarning,
} from '../environment/warnings.ts';
import { readGovernor, readLowPowerMode, readPower, readTurbo } from '../environment.ts';
import { type Check, findings } from './finding.ts';

const CPUS = '/sys/devices/system/cpu';
const NO_TURBO = `${CPUS}/intel_pstate/no_turbo`;
const BOOST = `${CPUS}/cpufreq/boost`;
const POWER_INTERFACES: Readonly<Record<string, string>> = { darwin: 'pmset -g ps', win32: 'GetSystemPowerStatus' };

/** The frequency governor. */
export const governor: Check = (seen) => {
  const make = findings('machine/governor', 'frequency governor');
  const name = readGovernor(seen.read);
  if (name === null) return make.hidden(seen);
  const evidence = [{ source: `${CPUS}/cpu*/cpufreq/scaling_governor`, value: name }];
  const warning = governorWarning(name);
  return warning
    ? make.disturbs(warning.message, evidence, warning.cure)
    : make.fine(`The frequency governor is ${name}.`, evidence);
};

/** Turbo: the clock depends on how many cores are busy. */
export const turbo: Check = (seen) => {
  const make = findings('machine/turbo', 'turbo');
  const isOn = readTurbo(seen.read);
  if (isOn === null) return make.hidden(seen);
  const source = seen.read(NO_TURBO) === undefined ? BOOST : NO_TURBO;
  const evidence = [{ source, value: seen.read(source)?.trim() ?? '' }];
  const warning = turboWarning(isOn);
  return warning
    ? make.note(warning.message, evidence, `echo ${source === BOOST ? 0 : 1} | sudo tee ${source}`)
    : make.fine('Turbo is off.', evidence);
};

/** For Windows and macOS: do they grant what the labs ask for? */
export const powerSaving: Check = (seen) => {
  const make = findings('machine/power-saving', 'power saving');
  const warning = lowPowerWarning(readLowPowerMode(seen.read)) ?? fullSpeedWarning(seen.speedFailure);
  if (warning) return make.disturbs(warning.message, [], warning.cure);
  return make.fine(
    seen.platform === 'win32'
      ? 'Windows accepted a 1 ms timer and no power throttling for measurements.'
      : 'macOS accepted the highest QoS class for measured threads.',
  );
};

/** A Linux machine without power supply files is taken to have no battery. */
export const powerSupply: Check = (seen) => {
  const make = findings('machine/battery', 'power supply');
  const power = readPower(seen.read);
  if (power === null && seen.platform !== 'linux') return make.hidden(seen);
  const source = POWER_INTERFACES[seen.platform] ?? '/sys/class/power_supply';
  const evidence = [{ source, value: power ?? 'no battery' }];
  const warning = batteryWarning(power);
  return warning
    ? make.disturbs(`${warning.message} ${warning.cure}`, evidence)
    : make.fine('The machine is on mains power.', evidence);
};
