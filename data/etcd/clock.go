package etcd

import (
	"context"
	"net/http"
	"slices"
	"sync"
	"time"
)

// Events carry the cluster's time, not that of the machine that wrote them.
// etcd has no call for the time, but its HTTP responses have a Date header,
// accurate to one second. Several samples at different moments narrow that
// down.
const (
	clockSamples   = 4
	sampleInterval = 230 * time.Millisecond
)

// A clusterClock caches how far this machine's clock is behind the cluster's.
// The offset is valid until someone sets the clock.
type clusterClock struct {
	mu         sync.Mutex
	measured   chan struct{} // closed when the measurement is complete
	offset     time.Duration
	measuredAt time.Time
}

// startMeasuring measures the offset in the background.
func (c *clusterClock) startMeasuring(measure func() (time.Duration, bool)) {
	measured := make(chan struct{})
	c.measured, c.measuredAt = measured, time.Now()
	go func() {
		offset, ok := measure()
		c.mu.Lock()
		defer c.mu.Unlock()
		if ok {
			c.offset = offset
		}
		close(measured)
	}()
}

// currentOffset waits for the measurement and returns the offset. It measures
// again if the wall clock has been set, which shows as a difference from the
// monotonic clock.
func (c *clusterClock) currentOffset(measure func() (time.Duration, bool)) time.Duration {
	c.mu.Lock()
	now := time.Now()
	wallElapsed := now.Round(0).Sub(c.measuredAt.Round(0))
	if (wallElapsed - now.Sub(c.measuredAt)).Abs() > time.Second {
		c.startMeasuring(measure)
	}
	measured := c.measured
	c.mu.Unlock()
	<-measured
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.offset
}

// An offsetRange holds the bounds of a clock offset. It is empty if lower is
// greater than upper.
type offsetRange struct{ lower, upper time.Duration }

// measureClockOffset returns how far this machine's clock is behind the median
// of the servers' clocks. The offset is 0 if no difference is measurable. The
// boolean is false if no server reports its time.
func (s *clusterStore) measureClockOffset() (behind time.Duration, ok bool) {
	ranges := make(chan offsetRange)
	client := &http.Client{
		Timeout: attemptTimeout, Transport: &http.Transport{TLSClientConfig: s.tlsConfig, DisableKeepAlives: true},
	}
	for _, server := range s.servers {
		go func() { ranges <- sampleServerClock(s.ctx, client, server) }()
	}
	offsets := []time.Duration{}
	for range s.servers {
		switch behind := <-ranges; {
		case behind.lower > behind.upper: // the server did not report its time
		case behind.lower <= 0 && behind.upper >= 0:
			offsets = append(offsets, 0)
		default:
			offsets = append(offsets, (behind.lower+behind.upper)/2)
		}
	}
	if len(offsets) == 0 {
		return 0, false
	}
	slices.Sort(offsets)
	return offsets[len(offsets)/2], true
}

// sampleServerClock returns the bounds on how far this machine's clock is
// behind one server's. The range is empty if the server does not report its
// time.
func sampleServerClock(ctx context.Context, client *http.Client, server string) offsetRange {
	const unbounded = 1 << 62
	bounds, samples := offsetRange{-unbounded, unbounded}, 0
	for range clockSamples {
		request, err := http.NewRequestWithContext(ctx, http.MethodGet, server+"/version", nil)
		if err != nil {
			break
		}
		sent := time.Now()
		response, err := client.Do(request)
		if err != nil {
			break
		}
		_ = response.Body.Close()
		serverTime, err := http.ParseTime(response.Header.Get("Date"))
		if err != nil {
			break
		}
		bounds.lower = max(bounds.lower, time.Until(serverTime))
		bounds.upper = min(bounds.upper, serverTime.Add(time.Second).Sub(sent))
		samples++
		time.Sleep(sampleInterval)
	}
	if samples == 0 {
		return offsetRange{1, 0}
	}
	return bounds
}
