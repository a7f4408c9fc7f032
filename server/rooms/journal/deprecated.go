package journal

import (
	"context"
	"errors"
	"time"
)

// Redeemable reports whether Redeem would return a text, without using up the code. A code that is malformed, unknown,
// already redeemed or older than age gives false and no error.
//
// Deprecated: Use [Journal.Promised], which also returns the text.
func (j *Journal) Redeemable(ctx context.Context, typed string, age time.Duration) (bool, error) {
	_, err := j.Promised(ctx, typed, age)
	if errors.Is(err, ErrNoRoom) {
		return false, nil
	}
	return err == nil, err
}
