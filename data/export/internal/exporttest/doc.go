// Package exporttest holds the sample documents and checks that the tests of several
// export formats share. Only tests import it. It must not import package export, or Go
// would compile it again for the tests inside that package.
package exporttest
