package etcd

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"thuky/data/fixture"
)

// One server with a wrong clock must not affect the result.
func TestMeasureClockOffset_UsesMedianServer(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	ahead := func(by time.Duration) string {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Date", time.Now().Add(by).UTC().Format(http.TimeFormat))
		}))
		t.Cleanup(server.Close)
		return server.URL
	}
	for want, servers := range map[time.Duration][]string{
		5 * time.Minute:   {ahead(5 * time.Minute), ahead(5*time.Minute + time.Second), ahead(-8 * time.Hour)},
		-90 * time.Second: {ahead(-90 * time.Second)},
		0:                 {ahead(0), ahead(0), ahead(time.Hour)},
	} {
		s := &clusterStore{ctx: t.Context(), servers: servers}
		if got, _ := s.measureClockOffset(); (got - want).Abs() > 600*time.Millisecond {
			t.Errorf("measured an offset of %v, want %v", got, want)
		}
	}
	silent := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
		panic(http.ErrAbortHandler) // close the connection without a response
	}))
	t.Cleanup(silent.Close)
	s := &clusterStore{ctx: t.Context(), servers: []string{silent.URL}}
	if got, ok := s.measureClockOffset(); ok {
		t.Errorf("measured an offset of %v although no server answers", got)
	}
}
