/** The entry point of the process. It gives main.ts the original globals, whatever the user's module replaces. */
import { shadowingHook } from '../../../user-modules/real-globals.ts';

await import('./main.ts');
shadowingHook.deregister(); // it would add to the measured time of loading the user's module
