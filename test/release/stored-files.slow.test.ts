import { sharedCheckout, testDownloads, testMeasurements, testUsersCode, testWorkspaces } from './stored-files.ts';

const checkout = sharedCheckout();

testMeasurements('default');
testDownloads('default');
testUsersCode(checkout);
testWorkspaces('default', checkout);
