package export

import (
	"reflect"
	"time"

	"thuky/meeting"
)

// WriteUpData describes a meeting that was entered after it took place.
//
// For such a meeting, [Data] contains only the times that the secretary typed
// in. An unknown time is exported as null, or is omitted if its field cannot be
// null.
type WriteUpData struct {
	Date   string `json:"date"`   // the day of the meeting, as YYYY-MM-DD
	Signed bool   `json:"signed"` // the minutes are signed
}

// clearUnrecordedTimes returns the export data d without the times that nobody
// supplied. Times can be unknown if the meeting m was typed in after it took
// place. On a page, the secretary's times replace those of the clock.
func clearUnrecordedTimes(d Data, m *meeting.Meeting) Data {
	if !m.IsEnteredAfterMeeting() && !m.HasOpenAgenda() {
		return d
	}
	replaceTimes(reflect.ValueOf(&d).Elem(), func(t time.Time) time.Time {
		if moment := m.DayAndTimeToDisplay(t); moment.TimeKnown {
			return moment.Time.UTC()
		}
		return time.Time{}
	})
	for i, a := range m.FormalCorrections {
		if made := m.TimeOfCorrection(a); made.TimeKnown {
			d.FormalCorrections[i].At = made.Time.UTC()
		}
	}
	if m.IsEnteredAfterMeeting() {
		day := m.DayAndTimeToDisplay(m.Info.Start).Time
		d.WrittenUp = &WriteUpData{day.Format(time.DateOnly), !m.Signing.IsZero()}
	}
	return d
}

// replaceTimes replaces every time in v with the result of the given function.
// A pointer to a time that becomes zero becomes nil. Slices and pointers are
// copied first, because v may share them with the meeting.
func replaceTimes(v reflect.Value, replace func(time.Time) time.Time) {
	switch kind := v.Kind(); {
	case !v.CanSet() || v.IsZero():
	case v.Type() == reflect.TypeFor[time.Time]():
		v.Set(reflect.ValueOf(replace(v.Interface().(time.Time))))
	case kind == reflect.Struct:
		for i := range v.NumField() {
			replaceTimes(v.Field(i), replace)
		}
	case kind == reflect.Slice:
		v.Set(reflect.AppendSlice(reflect.MakeSlice(v.Type(), 0, v.Len()), v))
		for i := range v.Len() {
			replaceTimes(v.Index(i), replace)
		}
	case kind == reflect.Pointer:
		copied := reflect.New(v.Type().Elem())
		copied.Elem().Set(v.Elem())
		replaceTimes(copied.Elem(), replace)
		v.Set(copied)
		if t, ok := copied.Interface().(*time.Time); ok && t.IsZero() {
			v.SetZero()
		}
	}
}
