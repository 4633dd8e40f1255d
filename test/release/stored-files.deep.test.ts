import { sharedCheckout, testDownloads, testMeasurements, testWorkspaces } from './stored-files.ts';

testMeasurements('deep');
testDownloads('deep');
testWorkspaces('deep', sharedCheckout());
