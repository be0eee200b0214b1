// Package attendance implements the [Screen] for members, guests and officers,
// and the forms that add them.
//
// The package uses these terms:
//
//   - An officer has a role at the meeting, such as chair or teller.
//   - A head count is attendance given as numbers instead of names.
//   - A holding is a proxy or a vote by post. The absent member is its principal,
//     and the person who votes for them is its holder.
//   - A stake is a member's shares, floor area or other source of votes. A voting
//     card carries all the votes that one person casts.
//
// It may import [thuky/tui/internal/screen/ui] and the screen packages listed before
// it in [thuky/tui/internal/screen].
//
// Its tests are in tui/internal/screen/attendance_*_test.go,
// tui/internal/story/procedure/attendance*_test.go and
// tui/internal/story/procedure/people_test.go.
package attendance
