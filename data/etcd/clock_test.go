package etcd

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"time"
)

// TestTheClockInTheMiddleDecides: of three servers one has a clock of its own.
func TestTheClockInTheMiddleDecides(t *testing.T) {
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
		s := &Store{ctx: t.Context(), servers: servers}
		if got, _ := s.measure(); (got - want).Abs() > 600*time.Millisecond {
			t.Errorf("this machine is %v behind, measured are %v", want, got)
		}
	}
	s := &Store{ctx: t.Context(), servers: []string{"http://127.0.0.1:1"}}
	if got, told := s.measure(); told {
		t.Errorf("nobody answers, and this machine is %v behind", got)
	}
}
