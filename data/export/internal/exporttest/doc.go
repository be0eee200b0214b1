// Package exporttest holds the sample documents and checks that the tests of several
// export formats share. Only tests import it.
package exporttest
