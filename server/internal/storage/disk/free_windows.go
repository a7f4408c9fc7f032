package disk

import "golang.org/x/sys/windows"

// Free is how many bytes the disk of a folder has left for us, if that can be told.
func Free(dir string) (bytes uint64, known bool) {
	name, err := windows.UTF16PtrFromString(dir)
	if err == nil {
		err = windows.GetDiskFreeSpaceEx(name, &bytes, nil, nil)
	}
	return bytes, err == nil
}
